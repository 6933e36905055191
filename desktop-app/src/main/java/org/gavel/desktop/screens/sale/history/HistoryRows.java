package org.gavel.desktop.screens.sale.history;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.HistoryRow;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.TimeOfDay;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryWords;
import org.gavel.protocol.text.PlainText;

/** Turns a history into what its list, its table and its chart show. */
public final class HistoryRows {
    private HistoryRows() {}

    /** Returns the newest lines, at most {@code limit}, newest first. */
    static List<HistoryRow> of(HistoryPage page, SaleModel sale, MoneyFormat money, int limit) {
        List<HistoryRow> rows = new ArrayList<>();
        Set<String> lotsWithHighBid = new HashSet<>();
        for (int i = page.lines().size() - 1; i >= 0 && rows.size() < limit; i--) {
            HistoryLine line = named(page.lines().get(i), sale.guestNames());
            // A bid without a source comes from older data, which may lack the bids after it.
            boolean highest = line.isStandingBid()
                    && lotsWithHighBid.add(line.lot())
                    && line.source() != HistoryLine.Source.UNKNOWN;
            rows.add(new HistoryRow(
                    line,
                    bidder(line.bidder(), sale),
                    line.amountCents() == 0 ? "" : money.format(line.amountCents()),
                    line.atMs().isPresent() ? TimeOfDay.toTheSecond(line.atMs().getAsLong()) : "",
                    PlainText.line(HistoryWords.why(line, money::format)),
                    highest));
        }
        return rows;
    }

    /** Gives a paddle without a name the one that it has on the guest list. */
    public static HistoryLine named(HistoryLine line, Map<Integer, String> guests) {
        return line.withPeople(person -> person.name().isBlank() && person.paddle() != 0
                ? new Person(person.id(), guests.getOrDefault(person.paddle(), ""), person.paddle())
                : person);
    }

    private static String bidder(Person person, SaleModel sale) {
        if (person.equals(Person.NOBODY)) {
            return "";
        }
        return sale.isUser(person.id().toString()) ? HistoryRow.YOU : PlainText.line(person.label());
    }

    /** Returns the standing bids that have a time. Time never runs backwards here, although a new auctioneer's may. */
    static List<PriceStep> steps(HistoryPage page) {
        List<PriceStep> steps = new ArrayList<>();
        long atMs = Long.MIN_VALUE;
        for (HistoryLine line : page.lines()) {
            if (line.isStandingBid() && line.atMs().isPresent()) {
                atMs = Math.max(atMs, line.atMs().getAsLong());
                steps.add(new PriceStep(atMs, line.amountCents()));
            }
        }
        return steps;
    }

    /** Returns when a single auction ended, if the history says so. */
    static OptionalLong endMs(HistoryPage page) {
        return page.lines().stream()
                .filter(line -> line.kind() == HistoryLine.Kind.SOLD || line.kind() == HistoryLine.Kind.PASSED)
                .flatMapToLong(line -> line.atMs().stream())
                .max();
    }
}
