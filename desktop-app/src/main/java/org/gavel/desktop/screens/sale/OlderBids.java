package org.gavel.desktop.screens.sale;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.Reason;

/** The user's bids in one auction that an earlier version saved in the preferences. They are only read. */
public record OlderBids(List<HistoryLine> bids) {
    public static final OlderBids NONE = new OlderBids(List.of());

    /** The fields are the place in the order, the auction time, the time of day, the amount and the lot. */
    private static final Pattern BID = Pattern.compile("(\\d{1,18}) \\d{1,18} (\\d{1,15}) (\\d{1,18}) (.*)");

    private static final Reason REMARK = Reason.ofText("saved on this computer");

    /** Skips damaged entries. */
    public static OlderBids parse(List<String> stored, Person user) {
        return new OlderBids(stored.stream()
                .map(BID::matcher)
                .filter(Matcher::matches)
                .map(bid -> line(bid, user))
                .toList());
    }

    private static HistoryLine line(Matcher bid, Person user) {
        long atMs = Long.parseLong(bid.group(2));
        return new HistoryLine(
                Long.parseLong(bid.group(1)),
                atMs == 0 ? OptionalLong.empty() : OptionalLong.of(atMs),
                bid.group(4),
                HistoryLine.Kind.BID,
                HistoryLine.Source.UNKNOWN,
                user,
                Person.NOBODY,
                Long.parseLong(bid.group(3)),
                1,
                false,
                REMARK);
    }

    /** Stands in for a history that cannot be read. */
    public HistoryPage alone(HistoryQuery query) {
        return addTo(
                new HistoryPage(query, List.of(), false, 0, 0, 0, 0, HistoryPage.Status.OVER, OptionalLong.empty()));
    }

    /** Inserts the bids that a page lacks, once it reaches back to the beginning. */
    public HistoryPage addTo(HistoryPage page) {
        if (bids.isEmpty() || page.hasEarlier()) {
            return page;
        }
        String lot = page.query().lot();
        List<HistoryLine> lines = new ArrayList<>(page.lines());
        for (HistoryLine bid : bids) {
            if ((lot.isEmpty() || lot.equals(bid.lot()))
                    && page.lines().stream().noneMatch(line -> isSame(line, bid))) {
                lines.add(
                        (int) lines.stream()
                                .takeWhile(line -> isBefore(line, bid))
                                .count(),
                        bid);
            }
        }
        long unrecorded =
                Math.max(0, page.unrecorded() - (lines.size() - page.lines().size()));
        return new HistoryPage(
                page.query(),
                lines,
                false,
                page.seq(),
                page.revision(),
                page.dropped(),
                unrecorded,
                page.status(),
                page.restedSinceMs());
    }

    private static boolean isSame(HistoryLine line, HistoryLine bid) {
        return (line.seq() == 0 || line.seq() == bid.seq())
                && line.lot().equals(bid.lot())
                && line.bidder().id().equals(bid.bidder().id())
                && line.amountCents() == bid.amountCents();
    }

    /** A line from older data has no place in the order, so its amount decides. */
    private static boolean isBefore(HistoryLine line, HistoryLine bid) {
        return line.seq() > 0
                ? line.seq() < bid.seq()
                : !line.lot().equals(bid.lot()) || line.isStandingBid() && line.amountCents() < bid.amountCents();
    }
}
