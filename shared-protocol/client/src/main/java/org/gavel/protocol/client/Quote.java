package org.gavel.protocol.client;

/**
 * The current price of an auction or a lot, for a client that is about to bid.
 *
 * @param priceCents the highest bid, or the start price
 * @param minimumCents the minimum next bid; {@link ReportedOutcome#ABSENT} if it is unknown or the auction takes no
 *     more bids
 * @param leads true if this bidder is the high bidder
 * @param maximumCents this bidder's own maximum while this bidder is winning, or null
 * @param buyNowCents the buy-now price while it is offered, or null
 */
public record Quote(long priceCents, long minimumCents, boolean leads, Long maximumCents, Long buyNowCents) {
    public static final Quote UNKNOWN = new Quote(ReportedOutcome.ABSENT, ReportedOutcome.ABSENT, false, null, null);
}
