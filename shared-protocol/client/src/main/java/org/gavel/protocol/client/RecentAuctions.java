package org.gavel.protocol.client;

import java.util.List;

/**
 * The answer to an {@code auctions} request, which is small enough for a web node to repeat twice a second.
 *
 * @param auctions every auction that is not over, and those that ended last, oldest first
 * @param erasure the ID of the latest erasure of names, or an empty string
 */
public record RecentAuctions(List<AuctionInfo> auctions, String erasure) {
    /** The most finished sales in an answer, and the most finished single auctions. */
    public static final int FINISHED_MAX = 8;
}
