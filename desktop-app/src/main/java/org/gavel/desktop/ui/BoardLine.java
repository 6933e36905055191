package org.gavel.desktop.ui;

import java.util.Optional;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.node.text.Durations;

/**
 * A summary of one auction, for screens that show auctions beside something else.
 *
 * @param auctionId an ID such as lamp-3
 * @param title the item's title
 * @param price the formatted high bid, or the start price while there is no bid; a dash if it is unknown
 * @param bidCount the number of accepted bids, or -1 if it and the price are unknown
 * @param leader the high bidder: "you", a name, or empty
 * @param next the formatted minimum bid; empty if no bid would be accepted
 * @param leftMs the time left in whole seconds; negative if the auction is over or its clock is unknown
 * @param outOfReach whether the auction may be running without the app
 * @param you the user's status, or empty
 * @param bidding whether the auction runs and the user is winning it, outbid or below its reserve
 * @param paused whether the auction's clock is stopped
 * @param money the format of this auction's amounts
 */
public record BoardLine(
        String auctionId,
        String title,
        String price,
        long bidCount,
        String leader,
        String next,
        long leftMs,
        boolean outOfReach,
        String you,
        boolean bidding,
        boolean over,
        boolean paused,
        MoneyFormat money) {
    /** Creates the line of an auction of which only the price and the number of bids are known. */
    public static BoardLine of(String auctionId, String title, long priceCents, long bids, MoneyFormat money) {
        return new BoardLine(
                auctionId,
                title,
                money.format(priceCents),
                priceCents < 0 ? -1 : bids,
                "",
                "",
                -1,
                false,
                "",
                false,
                false,
                false,
                money);
    }

    /** Returns the time left, such as "2:08", if it is known. */
    public Optional<String> clock() {
        return leftMs < 0 ? Optional.empty() : Optional.of(Durations.clock(leftMs));
    }
}
