package org.gavel.protocol.client.status;

/**
 * The answering node's account of one group, in brief.
 *
 * @param auctionId empty for the ring
 * @param advice what gives the group its quorum back, in sentences; empty if nothing is needed
 * @param damaged whether too many logs are lost or doubtful, so that the advice may lose data
 */
public record GroupVerdict(String auctionId, GroupState state, String advice, boolean damaged) {}
