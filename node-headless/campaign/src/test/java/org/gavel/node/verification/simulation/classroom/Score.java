package org.gavel.node.verification.simulation.classroom;

/**
 * What one incident has cost.
 *
 * @param leaderlessMs the longest time without a manager or without an auctioneer
 * @param lapMs the longest time for which a winning token has circled the ring
 * @param waitMs the longest wait of a bidder, or of a client that asks for the list of auctions
 * @param datagrams those that the nodes have sent from the incident on, for each member, including heartbeats
 * @param needlessElections the epochs for which an election began, beyond those that the incident requires
 * @param needlessEvictions how often a running node lost its place in the ring without having left the network alone
 * @param failedRequests the requests that ended without an answer
 */
record Score(
        long leaderlessMs,
        long lapMs,
        long waitMs,
        long datagrams,
        int needlessElections,
        int needlessEvictions,
        int failedRequests) {
    /** Returns the time without a leader that LCR does not require. */
    long beyondLapMs() {
        return Math.max(0, leaderlessMs - lapMs);
    }
}
