package org.gavel.desktop.screens.sale;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.text.PlainText;

/** When the latest bids reached this app, so that the Cluster screen can list them between faults and elections. */
public final class BidArrivals {
    private record Arrival(long seq, long atMs, PlacedBid bid) {}

    private final String me;
    private final NavigableMap<Long, List<Arrival>> bySeq = new TreeMap<>();

    BidArrivals(String me) {
        this.me = me;
    }

    void add(long seq, Outcome outcome, long nowMs) {
        List<Arrival> newestFirst = new ArrayList<>();
        outcome.placedBids().forEach(bid -> newestFirst.add(0, new Arrival(seq, nowMs, bid)));
        if (!newestFirst.isEmpty()) {
            bySeq.putIfAbsent(seq, newestFirst);
        }
        if (bySeq.size() > BidPanel.BIDS_MAX) {
            bySeq.pollFirstEntry();
        }
    }

    public List<BidPanel.Bid> newestFirst(MoneyFormat money) {
        return bySeq.descendingMap().values().stream()
                .flatMap(List::stream)
                .limit(BidPanel.BIDS_MAX)
                .map(one -> new BidPanel.Bid(
                        one.seq,
                        one.atMs,
                        PlainText.line(one.bid.shownName()),
                        one.bid.bidder().equals(me),
                        money.format(one.bid.amountCents())))
                .toList();
    }
}
