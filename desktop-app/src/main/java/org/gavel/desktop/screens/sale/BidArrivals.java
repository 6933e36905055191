package org.gavel.desktop.screens.sale;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.client.ReportedOutcome;

/**
 * When the latest bids were placed, by the feed's clock, so that the Cluster screen can list them between faults and
 * elections.
 *
 * <p>A bid carries only the auction's own time, and may reach the app long after it was placed. That clock can stop but
 * never runs fast, so each later reading of it gives a time by which the bid had been placed. The earliest one counts.
 */
public final class BidArrivals {
    /**
     * @param auctionMs the auction's time, or {@link ReportedOutcome#ABSENT} if only the answer to the bid has arrived
     */
    private record Arrival(long atMs, long auctionMs, List<PlacedBid> newestFirst) {
        Arrival withReading(long readMs, long nowMs) {
            boolean later = auctionMs != ReportedOutcome.ABSENT && auctionMs <= readMs;
            return later ? new Arrival(Math.min(atMs, nowMs - (readMs - auctionMs)), auctionMs, newestFirst) : this;
        }
    }

    private final String me;
    private final NavigableMap<Long, Arrival> bySeq = new TreeMap<>();

    BidArrivals(String me) {
        this.me = me;
    }

    void add(long seq, ReportedOutcome outcome, long auctionMs, long nowMs) {
        List<PlacedBid> newestFirst = new ArrayList<>(outcome.placedBids());
        Collections.reverse(newestFirst);
        if (!newestFirst.isEmpty()) {
            bySeq.merge(
                    seq,
                    new Arrival(nowMs, auctionMs, newestFirst),
                    (known, again) -> new Arrival(known.atMs, Math.max(known.auctionMs, auctionMs), newestFirst));
        }
        if (bySeq.size() > BidPanel.BIDS_MAX) {
            bySeq.pollFirstEntry();
        }
    }

    /** Learns that the auction's clock had reached {@code auctionMs} by the feed's time {@code nowMs}. */
    void onClockRead(long auctionMs, long nowMs) {
        bySeq.replaceAll((seq, arrival) -> arrival.withReading(auctionMs, nowMs));
    }

    public List<BidPanel.Bid> newestFirst(MoneyFormat money, BinaryOperator<String> nameOf) {
        return bySeq.descendingMap().entrySet().stream()
                .flatMap(entry -> entry.getValue().newestFirst.stream()
                        .map(bid -> new BidPanel.Bid(
                                entry.getKey(),
                                entry.getValue().atMs,
                                nameOf.apply(bid.bidder(), bid.shownName()),
                                bid.bidder().equals(me),
                                money.format(bid.amountCents()))))
                .limit(BidPanel.BIDS_MAX)
                .toList();
    }
}
