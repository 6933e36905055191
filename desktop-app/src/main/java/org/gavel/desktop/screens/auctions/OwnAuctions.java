package org.gavel.desktop.screens.auctions;

import java.util.stream.Stream;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.model.preferences.StoredLines;
import org.gavel.desktop.screens.sale.OlderBids;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.identity.Uid;

/** Remembers which auctions were started in this app, and in which its bidders took part, also across restarts. */
final class OwnAuctions {
    /** This covers a term's labs, and keeps the preferences small. */
    private static final StoredLines LINES = new StoredLines(100);

    /** This mark names no bidder, because a user may start an auction before giving a name, which changes the ID. */
    private static final String STARTED = "started";

    private final String olderBids;
    private String marks;

    OwnAuctions(Preferences saved) {
        olderBids = saved.bids();
        marks = saved.auctions();
    }

    /** Returns the text for {@link Preferences#auctions}. */
    String marks() {
        return marks;
    }

    void noteStart(StartResult result) {
        add(key(result.auctionId(), result.group()), STARTED);
    }

    boolean wasStartedHere(SaleModel sale) {
        return has(key(sale.id(), sale.group()), STARTED);
    }

    void noteBid(SaleModel sale, String bidderId) {
        add(key(sale.id(), sale.group()), bidderId);
    }

    void restore(SaleModel sale, String bidderId, String name) {
        String key = key(sale.id(), sale.group());
        HistoryLine.Person user = new HistoryLine.Person(Uid.parseHex(bidderId), name, 0);
        sale.restoreBids(has(key, bidderId), OlderBids.parse(LINES.of(olderBids, bidderId + "/" + key), user));
    }

    private boolean has(String key, String mark) {
        return LINES.of(marks, key).contains(mark);
    }

    private void add(String key, String mark) {
        if (!has(key, mark)) {
            marks = LINES.with(
                    marks,
                    key,
                    Stream.concat(LINES.of(marks, key).stream(), Stream.of(mark))
                            .toList());
        }
    }

    /** A restarted cluster may reuse an ID, but not a group. */
    private static String key(String auctionId, long group) {
        return auctionId + "/" + group;
    }
}
