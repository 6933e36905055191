package org.gavel.desktop.screens.bidform;

import org.gavel.desktop.model.MoneyFormat;

/**
 * The state of an auction as the bid form needs it.
 *
 * @param priceCents the highest bid or the start price; -1 if unknown
 * @param minimumCents the minimum next bid; -1 if unknown or if no bid would be accepted
 * @param incrementCents the amount by which a bid must exceed the price
 * @param leads whether the user is the high bidder
 * @param belowReserve whether the price is below the reserve
 * @param closedWhy a sentence on why bidding is closed; empty if it is open
 * @param waiting a message on why answers are delayed ; empty if there is no delay
 * @param money the format of the auction's amounts
 */
public record BidStanding(
        long priceCents,
        long minimumCents,
        long incrementCents,
        boolean leads,
        boolean belowReserve,
        String closedWhy,
        String waiting,
        MoneyFormat money) {
    public static final BidStanding NONE = closed("No auction is selected.");

    /** Returns a state in which nobody can bid, for this reason. */
    public static BidStanding closed(String why) {
        return new BidStanding(-1, -1, 100, false, false, why, "", MoneyFormat.PLAIN);
    }

    public boolean isOpen() {
        return closedWhy.isEmpty();
    }
}
