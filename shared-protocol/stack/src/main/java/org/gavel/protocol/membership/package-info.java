/**
 * How a node joins a ring, and how the ring elects its manager and replicates a state machine. The package knows that
 * machine only as a {@code RingMachine}.
 *
 * <p>{@code RingNode} constructs the protocols, and {@code MessageRouter} delivers the messages. {@code Membership}
 * asks for admission to the ring that discovery finds, or has {@code Bootstrap} elect the node that creates one.
 * {@code ManagerRole} admits and evicts members. {@code RingParticipant} keeps a {@code RingSession} with a
 * {@code RingGroup} for as long as the node belongs to a ring. {@code LeaderElection} runs LCR for any replicated
 * group. {@code RingWatch} decides whom to monitor, and {@code Verdicts} multicasts failure notices. {@code RingBorder}
 * and {@code OtherRings} handle what comes from outside the ring.
 *
 * <p>See protocol.md, sections 4 to 6, 8 and 13. {@code CounterRingTest} is a short example. Tested in
 * {@code RingTest}, {@code FoundingTest}, {@code HandOverTest} and {@code PowerCutTest}.
 */
package org.gavel.protocol.membership;
