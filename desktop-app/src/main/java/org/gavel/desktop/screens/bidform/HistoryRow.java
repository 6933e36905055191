package org.gavel.desktop.screens.bidform;

import java.util.List;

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

    /**
     * Returns the rows with at most one high bid. Several bids can have the current price, after a tie with a maximum
     * or after the clerk has undone a bid, and only the newest of them is winning.
     */
    public static List<HistoryRow> withOneHighBid(List<HistoryRow> newestFirst) {
        HistoryRow high =
                newestFirst.stream().filter(HistoryRow::highest).findFirst().orElse(null);
        return newestFirst.stream()
                .map(row -> new HistoryRow(
                        row.seq, row.timeMs, row.bidder, row.amount, row.equals(high), row.rejection, row.origin))
                .toList();
    }
}
