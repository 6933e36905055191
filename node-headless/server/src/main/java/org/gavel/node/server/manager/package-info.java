/**
 * The duties of the ring's manager in the auction house: it starts, staffs and settles auctions, and keeps the ledger.
 *
 * <p>{@code AuctionManager} constructs the services, and {@code RequestRouter} passes them the clients' requests.
 * {@code StartAuctionService} starts auctions, {@code ReplacementDesk} replaces their failed nodes, and
 * {@code AuctionSettlement} records their results. {@code Answers} replies to clients from the ring's log.
 *
 * <p>Everything that must survive a change of manager is in the ring's log. See protocol.md, sections 8 and 13. Tested
 * in {@code StartTest}, {@code StrayMessagesTest} and {@code RingTest}.
 */
package org.gavel.node.server.manager;
