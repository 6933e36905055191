/**
 * Detects failed nodes (protocol.md section 5). {@code FailureDetector} turns silence, crash hints and overdue answers
 * into a verdict on one incarnation of a peer. It is the only writer of the {@code PeerTable}, which groups and
 * elections read.
 *
 * <p>{@code Prober} probes a suspect, directly and through other members, and {@code ProbeResponder} answers and relays
 * probes. {@code Poll} asks the witnesses, and {@code SuspicionFacts} decides the verdict. {@code Patience} measures
 * delays, from which {@code Waits} derives all waits of a group. Only an answer clears a suspicion. Any other message
 * shows merely that the peer can send. {@code TwinCheck} tells a restart from a duplicate node ID, and
 * {@code FitnessCheck} whether a node is fit to take over from the manager.
 *
 * <p>The callers send the heartbeats and the failure notices. The design follows SWIM (Das, Gupta and Motivala 2002)
 * and Lifeguard (Dadgar, Phillips and Currey 2018).
 *
 * <p>A round of probes for an overdue answer lasts an eighth of the patience. Two rounds after the patience has run
 * out, these rounds begin to double, up to 500 ms. A round after a crash hint lasts twice the retransmission timeout,
 * from 50 to 1,500 ms, and one after silence 750 ms. If a round's timer fires more than 25 ms late, only a quarter of
 * that round counts as time without an answer, because the answer may be waiting unread.
 */
package org.gavel.protocol.heartbeat;
