package org.gavel.desktop.screens.sale;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.stream.Stream;
import org.gavel.desktop.screens.bidform.BidOrigin;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.text.PlainText;

/** Formats lots and their events for the sale's views. */
final class LotText {
    private LotText() {}

    /**
     * Returns a state such as "2:08", "open" or "sold", or an empty string before the lot opens.
     *
     * @param leftMs the remaining time, or -1 if the lot has no closing time
     */
    static String state(LotRow row, long leftMs) {
        return leftMs >= 0
                ? Durations.clock(leftMs)
                : row.lot().state().equals("waiting") ? "" : row.lot().state();
    }

    /** Returns "going once" or "going twice", or an empty string before the clerk's first call. */
    static String calls(LotInfo lot) {
        return !lot.isOpen() || lot.calls() == 0 ? "" : lot.calls() == 1 ? "going once" : "going twice";
    }

    /** Returns whether every search word is a prefix of the lot's number or occurs in its title or description. */
    static boolean hasAll(LotRow row, String... words) {
        String number = row.number().toLowerCase(Locale.ROOT);
        String text = (row.lot().title() + " "
                        + (row.lot().description() == null ? "" : row.lot().description()))
                .toLowerCase(Locale.ROOT);
        return Stream.of(words).allMatch(word -> word.isEmpty() || number.startsWith(word) || text.contains(word));
    }

    /**
     * Describes an event for the clerk's log, for example "12 sold for 45.00". Returns an empty string for events that
     * the log omits.
     */
    static String describe(AuctionEvent event, SaleModel sale) {
        Outcome outcome = event.outcome();
        String lot = outcome.lot();
        return switch (event.type()) {
            case "bid" -> bids(outcome, sale);
            case "sold" ->
                lot + " sold for " + sale.money().format(outcome.priceCents()) + " to " + buyer(outcome, sale);
            case "passed" -> lot + " passed";
            case "withdraw" -> lot + " withdrawn" + reasonSuffix(outcome);
            case "undo" -> lot + ": " + undone(outcome, sale) + reasonSuffix(outcome);
            case "next", "begin" -> lot.isEmpty() ? "Sale started" : lot + " is open";
            case "close-lots" -> lot.isEmpty() ? "Bidding closed on all open lots" : lot + ": bidding closed";
            case "pause" -> "Sale paused";
            case "resume" -> "Sale resumed";
            case "restore" -> lot + " restored";
            case "reoffer" -> lot + " offered again" + reasonSuffix(outcome);
            case "move-end" -> lot.isEmpty() ? "End moved for all open lots" : lot + ": end moved";
            case "close-desk" -> "Desk closed";
            case "open-desk" -> "Desk opened";
            case "clerk", "admit" -> PlainText.line(outcome.name()) + " is a clerk";
            default -> "";
        };
    }

    /** Says what an undo took back. */
    static String undone(Outcome undo, SaleModel sale) {
        return undo.undone()
                .map(what -> "took back "
                        + PlainText.line(what.withGuestName(sale.guestNames()).describe(sale.money()::format)))
                .orElse("undone");
    }

    /** A guest who was imported, or whose paddle has no name, is not named in the outcome. */
    private static String buyer(Outcome sold, SaleModel sale) {
        int paddle = (int) Math.max(0, sold.number("paddle"));
        String name = sold.leaderName().isEmpty() ? sale.nameOf(paddle) : PlainText.line(sold.leaderName());
        return name.isEmpty() ? "paddle " + paddle : name;
    }

    private static String reasonSuffix(Outcome outcome) {
        return outcome.reason() == null ? "" : ": " + PlainText.line(outcome.reason());
    }

    /** Formats the bids of an event, newest first and one to a line, for example "12: 45.00 17 Anna". */
    private static String bids(Outcome outcome, SaleModel sale) {
        Deque<String> lines = new ArrayDeque<>();
        for (PlacedBid bid : outcome.placedBids()) {
            String text = sale.money().format(bid.amountCents()) + "  " + bidderLabel(bid, sale);
            lines.addFirst(outcome.lot() + ": " + BidOrigin.of(bid, outcome).addTo(text));
        }
        return String.join("\n", lines);
    }

    static String bidderLabel(PlacedBid bid, SaleModel sale) {
        return sale.info().bidders().stream()
                .filter(one -> one.uid().equals(bid.bidder()))
                .findFirst()
                .map(one -> one.paddle() + " " + sale.nameOf(one.paddle()))
                .orElse(PlainText.line(bid.shownName()));
    }
}
