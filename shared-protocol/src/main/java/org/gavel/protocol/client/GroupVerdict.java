package org.gavel.protocol.client;

/**
 * The answering node's account of one group, in brief.
 *
 * @param auctionId empty for the ring
 * @param advice what gives the group its quorum back, in sentences; empty if nothing is needed
 */
public record GroupVerdict(String auctionId, GroupState state, String advice) {}
