package org.gavel.protocol.client;

import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.SaleTerms;

/**
 * A request to start a sale of many lots.
 *
 * @param name a short name of lower-case letters, digits and hyphens; {@code evening} gives the sale ID
 *     {@code evening-1}
 * @param title the title to show
 * @param durationMs the maximum duration of the sale, including pauses
 */
public record SaleRequest(String name, String title, SaleTerms terms, long durationMs) {
    /** The default is the longest duration, because a prepared sale may wait for months while its nodes run. */
    public static final long DURATION_MS = AuctionTerms.SALE_MS_MAX;

    public static SaleRequest of(String name, String title, SaleTerms terms) {
        return new SaleRequest(name, title, terms, DURATION_MS);
    }
}
