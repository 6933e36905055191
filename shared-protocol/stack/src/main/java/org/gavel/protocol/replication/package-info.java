/**
 * Replicates a log among a group of nodes, so that no crash loses an acknowledged command (protocol.md section 7). The
 * ring and every other group each have one {@link org.gavel.protocol.replication.ReplicatedGroup}. The caller decides
 * who is nominated and who should vote. This package only makes that safe.
 *
 * <p>A reader who knows Raft can read the classes in this order:
 *
 * <ol>
 *   <li>{@link org.gavel.protocol.election.Quorum} says how many acceptors are enough, and {@code ReplicaTable} what is
 *       known of each replica.
 *   <li>{@code Replica} is this node's own log, promise and state machine. {@code GroupRoles} changes its role.
 *   <li>{@code Leadership} commits entries, which {@code CommandIntake} appends and {@code LogSender} sends.
 *   <li>{@code Acceptance} is the acceptor's side. It promises epochs and acknowledges entries.
 *   <li>{@code Failover} makes a candidate the leader, with every committed entry.
 *   <li>{@code Reconfiguration} changes the acceptors, and {@code Refill} restores the vote of a doubtful replica.
 * </ol>
 *
 * <p>The promises follow Lamport, "The Part-Time Parliament" (1998), and fetching the log follows Oki and Liskov,
 * "Viewstamped Replication" (1988). The no-op entry and the most up-to-date log are those of Ongaro and Ousterhout, "In
 * Search of an Understandable Consensus Algorithm" (2014), section 5.4.
 *
 * <p>A node throws an {@link org.gavel.protocol.replication.InvariantViolation} if it sees two leaders of one epoch,
 * committed logs that differ, or a leader that lacks a committed entry.
 */
package org.gavel.protocol.replication;
