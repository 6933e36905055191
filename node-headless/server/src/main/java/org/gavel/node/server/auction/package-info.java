/**
 * Runs an auction on its four nodes: the auctioneer (the active auctioneer) and three followers (the passive
 * auctioneers). See protocol.md sections 6, 7 and 9, and section 13 for the invariants.
 *
 * <p>{@code Auctions} accepts assignments and ends them. For each one it creates an {@code AuctionGroup}, which builds
 * the following parts, passes each its collaborators and routes events to them:
 *
 * <ul>
 *   <li>{@code AuctionReplica}, {@code Roster} and {@code DirectoryView} hold the log, the members and the ring's
 *       record.
 *   <li>{@link org.gavel.node.server.auction.Auctioneer} takes bids, closes the auction and reports to the manager.
 *   <li>{@code AuctioneerElection} elects the auctioneer and knows who it is.
 *   <li>{@code FollowerReplacement} keeps the group at three followers.
 *   <li>{@code LostReplicas} and {@code ReplicaReporter} track which replicas are gone and why an auction is paused.
 *   <li>{@code Retirement} decides when a node that was left behind may discard its replica.
 *   <li>{@code HeartbeatSender} sends heartbeats, and {@code ResultReporter} sends the result to the manager.
 * </ul>
 *
 * <p>The messages are Attach, Attached, Detached, Submit, Answer, ActiveReport, NeedMember, Replacement, Recover,
 * Finished and those of a replicated group. The tests run whole simulated clusters and are in
 * {@code org.gavel.node.server}.
 */
package org.gavel.node.server.auction;
