package org.gavel.desktop.screens.bidform;

/**
 * One bid in an item's history.
 *
 * @param seq its number in the auction's order
 * @param timeMs the auction time
 * @param bidder a name, or "You"
 * @param amount the formatted amount
 * @param highest whether this is the high bid
 * @param rejection why the bid was rejected; empty if it was accepted
 */
public record HistoryRow(
        long seq, long timeMs, String bidder, String amount, boolean highest, String rejection, BidOrigin origin) {
    /** The bidder of the user's own bids. */
    public static final String YOU = "You";
}
