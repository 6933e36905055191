package org.gavel.desktop.screens.sale;

import org.gavel.protocol.client.LotInfo;

/**
 * A lot as the user sees it.
 *
 * @param mine the user's status on the lot
 * @param starred whether the user wants a notification when the lot opens
 */
public record LotRow(LotInfo lot, Mine mine, boolean starred) {
    private static final int TITLE_CHARS = 36;

    /** The user's status on a lot. */
    public enum Mine {
        NOTHING(""),
        LEADING("winning"),
        /** The user's bid is the highest, but it cannot win because it is below the reserve. */
        TOO_LOW("too low"),
        OUTBID("outbid"),
        WON("won"),
        LOST("lost"),
        /** The user has bought at the fixed price. */
        BOUGHT("bought");

        private final String label;

        Mine(String words) {
            this.label = words;
        }

        String label() {
            return label;
        }
    }

    /** Returns whether the user is the high bidder. */
    boolean isHighBidder() {
        return mine == Mine.LEADING || mine == Mine.TOO_LOW;
    }

    String number() {
        return lot.lot();
    }

    /** Returns a name such as "lot 12, Banker's lamp". A long title is shortened. */
    String name() {
        return "lot " + lot.lot() + ", "
                + (lot.title().length() <= TITLE_CHARS
                        ? lot.title()
                        : lot.title().substring(0, TITLE_CHARS).strip() + "…");
    }
}
