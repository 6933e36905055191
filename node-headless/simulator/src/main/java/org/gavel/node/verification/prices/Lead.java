package org.gavel.node.verification.prices;

import org.gavel.protocol.identity.Uid;

/**
 * Says who is winning a lot or an item, and at what price.
 *
 * @param priceCents the last bid placed, or the start price if there is none
 * @param bidder the high bidder, or {@code Uid.NOBODY}
 * @param bids the number of bids placed, including automatic ones
 * @param minimumCents the minimum next bid
 * @param maximumCents the high bidder's maximum, or 0 for none
 */
public record Lead(long priceCents, Uid bidder, long bids, long minimumCents, long maximumCents) {
    /** The state of a lot that has not opened. */
    public static final Lead NONE = new Lead(0, Uid.NOBODY, 0, 0, 0);

    /** Returns the state before the first bid. */
    public static Lead opening(long startPriceCents) {
        return new Lead(startPriceCents, Uid.NOBODY, 0, Math.max(1, startPriceCents), 0);
    }

    /** Returns the most that the high bidder has agreed to pay. */
    public long limitCents() {
        return Math.max(priceCents, maximumCents);
    }

    /** Returns the state that a bid meets if a clerk has confirmed it below the asking price. */
    public Lead askingAnyRaise() {
        return new Lead(priceCents, bidder, bids, bids == 0 ? 1 : priceCents + 1, maximumCents);
    }

    public Lead withMaximum(long cents) {
        return new Lead(priceCents, bidder, bids, minimumCents, cents);
    }

    /** Returns the state after a guest was blocked. */
    public Lead withoutMaximumOf(Uid guest) {
        return bidder.equals(guest) ? withMaximum(0) : this;
    }

    /**
     * Returns the state after a clerk has undone the last command.
     *
     * @param earlier the state just before that command
     * @param sender who sent that command
     */
    public Lead undoneTo(Lead earlier, Uid sender) {
        if (!earlier.bidder.equals(bidder) || earlier.bids == bids) {
            return earlier;
        }
        return earlier.withMaximum(sender.equals(bidder) ? Math.min(earlier.maximumCents, limitCents()) : maximumCents);
    }
}
