package org.gavel.desktop.screens.cluster;

import org.gavel.desktop.model.election.Election;

/**
 * One line of the Activity list.
 *
 * @param atMs the time, by the feed's clock
 * @param before the headline up to its emphasised part
 * @param strong the emphasised part
 * @param after the rest of the headline
 * @param detail the second line
 * @param election the election that can be replayed from this line, or null
 */
record ActivityEntry(
        long atMs, Kind kind, String before, String strong, String after, String detail, Election election) {
    /** Determines the entry's mark. */
    enum Kind {
        BID,
        MANAGER,
        AUCTIONEER,
        DOWN,
        UP,
        FAULT,
        PAUSED,
        STARTED,
        ENDED
    }

    String headline() {
        return before + strong + after;
    }
}
