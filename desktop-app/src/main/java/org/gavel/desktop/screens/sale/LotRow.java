package org.gavel.desktop.screens.sale;

import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.protocol.client.LotInfo;

/**
 * A lot as the user sees it.
 *
 * @param mine the user's status on the lot
 * @param starred whether the user wants a notification when the lot opens
 */
public record LotRow(LotInfo lot, Mine mine, boolean starred) {
    private static final int TITLE_CHARS = 36;

    public String number() {
        return lot.lot();
    }

    /** Returns a name such as "lot 12, Banker's lamp". A long title is shortened. */
    public String name() {
        return "lot " + lot.lot() + ", "
                + (lot.title().length() <= TITLE_CHARS
                        ? lot.title()
                        : lot.title().substring(0, TITLE_CHARS).strip() + "…");
    }
}
