package org.gavel.desktop.screens.auctions;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.gavel.node.results.RegionalCsv;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryWords;

/** Writes the bids, purchases and refused attempts of histories for a spreadsheet, oldest first. */
final class BidsCsv {
    /** Excel reads this as a date with its time in every region. */
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("xxx", Locale.ROOT);
    private static final List<String> COLUMNS = List.of(
            "item",
            "auction",
            "number",
            "date and time",
            "offset from UTC",
            "bidder",
            "amount",
            "result",
            "paddle",
            "how",
            "units");

    /**
     * One auction's history.
     *
     * @param gaps a sentence for each way in which it is incomplete
     */
    record Auction(String title, String auctionId, List<HistoryLine> lines, List<String> gaps) {
        List<HistoryLine> bids() {
            return lines.stream()
                    .filter(line -> line.kind() == HistoryLine.Kind.BID
                            || line.kind() == HistoryLine.Kind.PURCHASE
                            || line.kind().isRefusal())
                    .toList();
        }
    }

    private final RegionalCsv csv;
    private final ZoneId zone;

    BidsCsv(Locale region, ZoneId zone) {
        csv = new RegionalCsv(region);
        this.zone = zone;
    }

    String of(List<Auction> auctions) {
        StringBuilder text = new StringBuilder(RegionalCsv.BYTE_ORDER_MARK).append(csv.row(COLUMNS));
        for (Auction auction : auctions) {
            auction.gaps().forEach(gap -> text.append(gapRow(auction, gap)));
            Set<HistoryLine> winners = winners(auction.lines());
            auction.bids().forEach(bid -> text.append(row(auction, bid, winners.contains(bid))));
        }
        return text.toString();
    }

    private String gapRow(Auction auction, String gap) {
        List<String> cells = new ArrayList<>(Collections.nCopies(COLUMNS.size(), ""));
        cells.set(COLUMNS.indexOf("item"), RegionalCsv.text(auction.title()));
        cells.set(COLUMNS.indexOf("auction"), RegionalCsv.text(auction.auctionId()));
        cells.set(COLUMNS.indexOf("result"), RegionalCsv.text(gap));
        return csv.row(cells);
    }

    private String row(Auction auction, HistoryLine bid, boolean hasWon) {
        int paddle = bid.bidder().paddle();
        return csv.row(List.of(
                RegionalCsv.text(bid.lot().isEmpty() ? auction.title() : auction.title() + ", lot " + bid.lot()),
                RegionalCsv.text(auction.auctionId()),
                bid.seq() == 0 ? "" : Long.toString(bid.seq()),
                time(bid, TIME),
                time(bid, OFFSET),
                RegionalCsv.text(
                        bid.bidder().name().isEmpty()
                                ? bid.bidder().label()
                                : bid.bidder().name()),
                bid.amountCents() == 0 ? "" : csv.amount(bid.amountCents()),
                RegionalCsv.text(result(bid, hasWon)),
                paddle == 0 ? "" : Integer.toString(paddle),
                RegionalCsv.text(HistoryWords.how(bid)),
                Integer.toString(bid.count())));
    }

    private String time(HistoryLine bid, DateTimeFormatter format) {
        return bid.atMs().isEmpty()
                ? ""
                : Instant.ofEpochMilli(bid.atMs().getAsLong()).atZone(zone).format(format);
    }

    private static Set<HistoryLine> winners(List<HistoryLine> lines) {
        Map<List<Object>, HistoryLine> highBids = new HashMap<>();
        Map<String, HistoryLine> winners = new HashMap<>();
        for (HistoryLine line : lines) {
            List<Object> lotAndBidder = List.of(line.lot(), line.bidder().id());
            if (line.isStandingBid()) {
                highBids.put(lotAndBidder, line);
            } else if (!line.struck()
                    && (line.kind() == HistoryLine.Kind.SOLD || line.kind().isFromLedger())) {
                winners.compute(
                        line.lot(),
                        (lot, earlier) -> line.kind() == HistoryLine.Kind.VOIDED ? null : highBids.get(lotAndBidder));
            }
        }
        return new HashSet<>(winners.values());
    }

    private static String result(HistoryLine bid, boolean hasWon) {
        if (bid.kind().isRefusal()) {
            return "rejected: " + bid.reason().sentence();
        }
        return bid.struck() ? "struck out" : hasWon ? "won" : "accepted";
    }
}
