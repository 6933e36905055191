package org.gavel.desktop.screens.sale;

import java.util.List;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.text.PlainText;

/** Tells a clerk what a command did, or why it was rejected. */
final class ClerkAnswers {
    private ClerkAnswers() {}

    /** Returns the answer, or an empty string if the screen shows the effect by itself. */
    static String of(SaleModel sale, SaleWord command, BidResult result) {
        return result.accepted() ? effect(sale, command, result) : rejection(sale, command, result);
    }

    private static String rejection(SaleModel sale, SaleWord command, BidResult result) {
        LotRow row = sale.row(command.lot());
        if (command.type().equals("undo") && row != null && row.lot().isSold()) {
            return "It is too late to undo lot " + row.number() + ". Correct or void it under Results, or type #"
                    + row.number() + " reoffer to put it up again.";
        }
        return result.reason() == null ? "Rejected" : result.outcome().why().sentence(sale.money()::format);
    }

    private static String effect(SaleModel sale, SaleWord command, BidResult result) {
        String lot = "Lot " + result.outcome().lot();
        boolean all = command.lot().isEmpty();
        return switch (command.type()) {
            case "bid" ->
                paddleLabel(sale, command.paddle()) + ": " + sale.money().format(command.amountCents())
                        + outbid(sale, result);
            // The amount is left out, because others may be able to see the clerk's screen.
            case "maximum" -> paddleLabel(sale, command.paddle()) + ": maximum recorded" + outbid(sale, result);
            case "buy-now" ->
                lot + " sold to " + paddleLabel(sale, command.paddle()) + " for "
                        + sale.money().format(command.amountCents()) + ".";
            case "paddle" -> "Paddle " + command.paddle() + " is " + command.text();
            case "sold", "accept" -> lot + " sold for " + sale.money().format(result.priceCents()) + "." + next(sale);
            case "passed" -> lot + " passed." + next(sale);
            case "undo" ->
                lot + ": " + LotText.undone(result.outcome(), sale) + ". Min bid is "
                        + sale.money().format(Math.max(0, result.minimumCents()));
            case "withdraw" -> lot + " withdrawn. #" + result.outcome().lot() + " restore brings it back.";
            case "restore" -> lot + " is back in the sale.";
            case "reoffer" -> lot + " is offered again, without its bids.";
            case "close-lots" -> "Bidding is closed on " + (all ? "all open lots." : "lot " + command.lot() + ".");
            case "move-end" -> (all ? "The open lots end " : "Lot " + command.lot() + " ends ") + shift(command.byMs());
            case "admit" -> PlainText.line(result.outcome().name()) + " is a clerk.";
            case "close-desk" -> "The desk is closed. Only you and those whom you admit are clerks.";
            case "open-desk" -> "The desk is open.";
            case "pause" -> "Paused. Bidding and the clocks are stopped.";
            case "end" -> "The sale has ended.";
            default -> "";
        };
    }

    private static String outbid(SaleModel sale, BidResult result) {
        List<PlacedBid> placed = result.outcome().placedBids();
        return placed.size() < 2 || result.winning()
                ? ""
                : ", outbid at once by a maximum. "
                        + paddleLabel(sale, placed.get(1).paddle()) + " is winning at "
                        + sale.money().format(result.priceCents()) + ".";
    }

    /** An earlier end may move less than was asked, because bidders keep some time. */
    private static String shift(long byMs) {
        return byMs > 0 ? Durations.clock(byMs) + " later." : "up to " + Durations.clock(-byMs) + " earlier.";
    }

    private static String next(SaleModel sale) {
        boolean more = sale.info().way().equals("live") && !sale.upcomingLots().isEmpty();
        return more ? " Press N for the next lot." : "";
    }

    private static String paddleLabel(SaleModel sale, int paddle) {
        String name = sale.nameOf(paddle);
        return "Paddle " + paddle + (name.isBlank() ? "" : ", " + name);
    }
}
