package org.gavel.desktop.screens.auctions;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.gavel.desktop.screens.sale.BidLine;
import org.gavel.node.text.RegionalCsv;

/** Bids for a spreadsheet, the oldest first. */
final class BidsCsv {
    /** Both are understood by Excel in every region, as a date with its time. */
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("xxx", Locale.ROOT);

    /**
     * One auction's bids.
     *
     * @param oldestFirst those that are known
     * @param missing     accepted ones that are not
     * @param sold        the last accepted one has won the item
     */
    record Auction(String title, String auctionId, List<BidLine> oldestFirst, long missing, boolean sold) { }

    private final RegionalCsv csv;
    private final ZoneId zone;

    /** @param region whose spreadsheets are to read it */
    BidsCsv(Locale region, ZoneId zone) {
        csv = new RegionalCsv(region);
        this.zone = zone;
    }

    String of(List<Auction> auctions) {
        StringBuilder text = new StringBuilder(RegionalCsv.BYTE_ORDER_MARK);
        text.append(csv.row(List.of("item", "auction", "number", "date and time", "offset from UTC", "bidder", "amount", "result")));
        for (Auction auction : auctions) {
            if (auction.missing() > 0) {
                text.append(csv.row(List.of(RegionalCsv.text(auction.title()), RegionalCsv.text(auction.auctionId()), "", "", "", "", "",
                    RegionalCsv.text(auction.missing() + (auction.missing() == 1 ? " earlier bid is" : " earlier bids are") + " missing from this export"))));
            }
            List<Long> times = times(auction.oldestFirst());
            for (int i = 0; i < auction.oldestFirst().size(); i++) {
                BidLine bid = auction.oldestFirst().get(i);
                ZonedDateTime at = Instant.ofEpochMilli(times.get(i)).atZone(zone);
                String item = bid.lot().isEmpty() ? auction.title() : auction.title() + ", lot " + bid.lot();
                text.append(csv.row(List.of(RegionalCsv.text(item), RegionalCsv.text(auction.auctionId()), Long.toString(bid.seq()), at.format(TIME), at.format(OFFSET), RegionalCsv.text(bid.bidder()),
                    csv.amount(bid.amountCents()), RegionalCsv.text(result(auction, i)))));
            }
        }
        return text.toString();
    }

    /**
     * When each was made: its auction time, and how far the clock was ahead of that. Auction time may stand still and never runs ahead, so that whatever came later
     * and at once tells when those before it were made that came late, all together, after a connection was lost.
     */
    private static List<Long> times(List<BidLine> bids) {
        List<Long> times = new ArrayList<>(bids.stream().map(BidLine::heardMs).toList());
        long ahead = Long.MAX_VALUE;
        for (int i = bids.size() - 1; i >= 0; i--) {
            ahead = Math.min(ahead, bids.get(i).heardMs() - bids.get(i).timeMs());
            times.set(i, bids.get(i).timeMs() + ahead);
        }
        return times;
    }

    private static String result(Auction auction, int place) {
        BidLine bid = auction.oldestFirst().get(place);
        if (!bid.accepted()) {
            return "rejected: " + bid.reason().sentence();
        }
        boolean last = auction.oldestFirst().subList(place + 1, auction.oldestFirst().size()).stream().noneMatch(BidLine::accepted);
        return auction.sold() && last ? "won" : "accepted";
    }
}
