package org.gavel.protocol.client;

import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.SaleTerms;

/**
 * A request to start a sale of many lots.
 *
 * @param name a short name of lower-case letters, digits and hyphens; {@code evening} gives the sale ID
 *     {@code evening-1}
 * @param title the title to show
 * @param terms their currency is empty unless the sale is to have another one than the cluster's
 * @param durationMs the maximum duration of the sale, including pauses
 * @param listedCurrency the currency that the list's prices name, or an empty string. It must be the sale's, and a sale
 *     that gets no other currency takes this one.
 */
public record SaleRequest(String name, String title, SaleTerms terms, long durationMs, String listedCurrency) {
    /** The default is the longest duration, because a prepared sale may wait for months while its nodes run. */
    public static final long DURATION_MS = AuctionTerms.SALE_MS_MAX;

    public static SaleRequest of(String name, String title, SaleTerms terms) {
        return new SaleRequest(name, title, terms, DURATION_MS, "");
    }

    /** Returns this request for a list whose prices name this currency. */
    public SaleRequest listedIn(String currency) {
        return new SaleRequest(name, title, terms, durationMs, currency);
    }
}
