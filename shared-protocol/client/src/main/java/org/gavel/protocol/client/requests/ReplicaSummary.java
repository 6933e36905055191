package org.gavel.protocol.client.requests;

/**
 * What one node's replica of an auction contains, committed or not.
 *
 * @param lastBid the JSON of the last accepted bid's outcome, or null if the log has none
 */
public record ReplicaSummary(
        String auctionId,
        String title,
        Quorum quorum,
        long lastEpoch,
        long lastIndex,
        long bids,
        String lastBid,
        String currency) {
    /** What a node knows about the quorum of its auction. */
    public enum Quorum {
        /** The node is the auctioneer and can commit, or it knows the result, which needs no quorum. */
        PRESENT,
        /** The node has found that too few replicas are reachable. */
        LOST,
        /** The node follows an auctioneer, or expects an election to succeed. */
        UNKNOWN
    }
}
