package org.gavel.desktop.screens.sale;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Set;
import org.gavel.desktop.screens.bidform.BidOrigin;
import org.gavel.node.text.SaleSentences;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.text.PlainText;

/** Formats lots and their events for the sale's views. */
public final class LotText {
    private static final Set<SaleAction> NOT_LOGGED = EnumSet.of(SaleAction.LOTS, SaleAction.CALL, SaleAction.PADDLE);

    private LotText() {}

    /** Returns a lot's phase, or "corrected" or "voided" if the desk has changed its result. */
    public static String state(SaleModel sale, LotInfo lot) {
        return sale.correction(lot)
                .map(now -> now.isSold() ? "corrected" : "voided")
                .orElse(lot.phase().word());
    }

    /** Returns "going once" or "going twice", or an empty string before the clerk's first call. */
    public static String calls(LotInfo lot) {
        return !lot.isOpen() || lot.timing().calls() == 0
                ? ""
                : lot.timing().calls() == 1 ? "going once" : "going twice";
    }

    /**
     * Describes an event for the clerk's log, for example "Lot 12 is withdrawn". Returns an empty string for events
     * that the log omits.
     */
    public static String describe(AuctionEvent event, SaleModel sale) {
        if (event.kind() == EventKind.BID) {
            return bids(event.outcome(), sale);
        }
        if (event.action() == SaleAction.CLERK && sale.isUser(event.outcome().by())) {
            return "You are a clerk now";
        }
        return NOT_LOGGED.contains(event.action())
                ? ""
                : capitalised(sentences(sale).describe(event.outcome()));
    }

    /** Returns the wording of events, with this sale's currency and guests. */
    public static SaleSentences sentences(SaleModel sale) {
        return new SaleSentences(sale.money()::format, sale.guestNames());
    }

    /** Returns a sentence as a line of plain text that starts with a capital. */
    public static String capitalised(String sentence) {
        return sentence.isEmpty()
                ? ""
                : Character.toUpperCase(sentence.charAt(0))
                        + PlainText.line(sentence).substring(1);
    }

    /**
     * Formats the bids of an event, newest first and one to a line, for example "Lot 12: Anna (paddle 17) bids 45.00".
     */
    private static String bids(ReportedOutcome outcome, SaleModel sale) {
        Deque<String> lines = new ArrayDeque<>();
        for (PlacedBid bid : outcome.placedBids()) {
            String verb = outcome.purchased() > 0 ? " buys " + outcome.purchased() + " at " : " bids ";
            String text = bidder(bid, sale) + verb + sale.money().format(bid.amountCents());
            lines.addFirst(
                    "Lot " + outcome.lot() + ": " + BidOrigin.of(bid, outcome).addTo(text));
        }
        return String.join("\n", lines);
    }

    private static String bidder(PlacedBid bid, SaleModel sale) {
        return sale.info().bidders().stream()
                .filter(one -> one.uid().equals(bid.bidder()))
                .findFirst()
                .map(BidderInfo::paddle)
                .map(paddle -> sale.names().of(paddle).isEmpty()
                        ? "paddle " + paddle
                        : sale.names().of(paddle) + " (paddle " + paddle + ")")
                .orElse(PlainText.line(bid.shownName()));
    }
}
