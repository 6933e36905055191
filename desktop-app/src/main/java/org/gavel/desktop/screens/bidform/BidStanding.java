package org.gavel.desktop.screens.bidform;

import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.ledger.Amount;

/**
 * The state of an auction as the bid form needs it.
 *
 * @param priceCents the highest bid or the start price; -1 if unknown
 * @param minimumCents the minimum next bid; -1 if unknown or if no bid would be accepted
 * @param incrementCents the amount by which a bid must exceed the price
 * @param leads whether the user is the high bidder
 * @param belowReserve whether the price is below the reserve
 * @param closedWhy a sentence on why bidding is closed; empty if it is open
 * @param delay why answers are late, if they are
 * @param money the format of the auction's amounts
 * @param options what the auction offers besides plain bids
 * @param premiumPermille the buyer's premium on a winning bid, in thousandths
 */
public record BidStanding(
        long priceCents,
        long minimumCents,
        long incrementCents,
        boolean leads,
        boolean belowReserve,
        String closedWhy,
        Delay delay,
        MoneyFormat money,
        Options options,
        int premiumPermille) {
    public static final BidStanding NONE = closed("No auction is selected.");

    /** Says that the app cannot tell what the auction does. */
    public static final String OUT_OF_REACH = outOfReach("the auction");

    /**
     * The ways to bid besides a plain bid.
     *
     * @param maximumCents the user's own maximum while the user is winning, or null
     * @param buyNowCents the buy-now price while it is offered, or null
     * @param acceptable whether a clerk may sell at a maximum that stays below the reserve
     * @param countMax how many one purchase at a fixed price may take, or 0 if the item takes bids
     * @param bought how many the user has bought at the fixed price
     */
    public record Options(
            boolean takesMaximums, Long maximumCents, Long buyNowCents, boolean acceptable, int countMax, int bought) {
        public static final Options NONE = new Options(false, null, null, false, 0, 0);
    }

    /**
     * Why answers are late.
     *
     * @param stored a sentence on the bids that are stored but not confirmed, or an empty string
     * @param cause what has happened, and what would help; empty if there is no delay
     */
    public record Delay(String stored, String cause) {
        public static final Delay NONE = new Delay("", "");

        public String message() {
            return (stored + " " + cause).strip();
        }
    }

    /** Returns the sentence for an auction that may be running without the app, which cannot reach these nodes. */
    public static String outOfReach(String missing) {
        return "No contact with " + missing + ". Bidding is paused, or continues without this computer.";
    }

    /** Returns a state in which nobody can bid, for this reason. */
    public static BidStanding closed(String why) {
        return new BidStanding(-1, -1, 100, false, false, why, Delay.NONE, MoneyFormat.PLAIN, Options.NONE, 0);
    }

    long premiumCents(long cents) {
        return Amount.premiumCents(cents, premiumPermille, money.currency());
    }

    Quote quote() {
        // Raising one's own bid towards the reserve is not a mistake, because a bid below the reserve cannot win.
        return new Quote(
                priceCents, minimumCents, leads && !belowReserve, options.maximumCents(), options.buyNowCents());
    }

    public boolean isOpen() {
        return closedWhy.isEmpty();
    }
}
