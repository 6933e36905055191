package org.gavel.node.verification.mutation;

import java.util.List;

/**
 * The replicas' logs at one instant of a {@link Scenario}.
 *
 * @param atMs the time since the scenario began
 * @param caption what has just happened
 */
public record LogFrame(long atMs, String caption, List<Replica> replicas) {
    /**
     * One node's log.
     *
     * @param group tells competing auctions apart, which may have the same ID
     * @param role the node's part in the auction, as a word
     */
    public record Replica(String node, long group, String auctionId, String role, List<Entry> entries) {}

    /** A bid that the replica has, or an accepted bid that it lacks. */
    public record Entry(long index, String label, State state) {}

    /** The state of an entry. */
    public enum State {
        /** The bid is in the log, but its bidder has not been told that it is accepted. */
        STORED,
        /** The bid is in the log, and its bidder has been told that it is accepted. */
        ACCEPTED,
        /** The bidder has been told that the bid is accepted, but it is not in this log. */
        MISSING
    }
}
