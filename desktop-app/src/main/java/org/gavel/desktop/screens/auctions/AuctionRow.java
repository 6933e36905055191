package org.gavel.desktop.screens.auctions;

import java.util.Locale;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.node.text.Durations;

/**
 * One auction on the board.
 *
 * @param auctionId    such as lamp-3
 * @param title        of the item
 * @param state        whether it takes bids, and if not, why
 * @param priceCents   highest accepted bid or start price; -1 while unknown
 * @param leader       'you', a name, or empty
 * @param bids         accepted so far
 * @param minimumCents what the next bid must reach; -1 if none would be taken
 * @param leftMs       time left; 0 when over, -1 while unknown
 * @param paused    the auction's clock is paused
 * @param outOfReach   the auction may be running without the app, so that all else is only the last known state
 * @param belowReserve there are bids, and it would not be sold for the highest
 * @param mine         what the person has to do with it
 * @param result       when it is over: 'sold to zed for 70.00'; else empty
 * @param sold         whether it is a single auction that has ended with a sale
 * @param sale         whether it is a sale of many lots
 */
public record AuctionRow(String auctionId, String title, State state, long priceCents, String leader, long bids, long minimumCents, long leftMs,
                         boolean paused, boolean outOfReach, boolean belowReserve, Mine mine, String result, boolean sold, MoneyFormat money, boolean sale) {
    /** The state that the board shows. */
    public enum State {
        PENDING, ELECTING, PREPARED, RUNNING, BREAK, PAUSED, NO_QUORUM, UNKNOWN, CLOSED, FINISHED;

        /** Returns whether its nodes cannot order bids at present. */
        boolean isStalled() {
            return this == ELECTING || this == PAUSED || this == NO_QUORUM || this == UNKNOWN;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    public boolean isOver() {
        return state == State.FINISHED;
    }

    /** Returns the time left for a table. */
    String remaining() {
        return isOver() ? "ended" : outOfReach ? "unknown" : leftMs < 0 ? "–" : Durations.clock(leftMs);
    }

    /** Returns the formatted price. That of a sale is its lowest start price before the first bid, and then the total of its high bids. */
    String price() {
        String amount = money.format(priceCents);
        return !sale || priceCents < 0 ? amount : bids == 0 ? "from " + amount : amount + " total";
    }
}
