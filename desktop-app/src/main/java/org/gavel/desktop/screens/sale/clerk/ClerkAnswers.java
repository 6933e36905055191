package org.gavel.desktop.screens.sale.clerk;

import java.time.ZonedDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.gavel.desktop.screens.sale.LotRow;
import org.gavel.desktop.screens.sale.LotText;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.node.text.SaleSentences;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;

/** Tells a clerk what a command did, or why it was rejected. */
final class ClerkAnswers {
    private static final Set<SaleAction> SHOWN_BY_THE_SCREEN = EnumSet.of(
            SaleAction.LOTS, SaleAction.BEGIN, SaleAction.NEXT, SaleAction.CALL, SaleAction.RESUME, SaleAction.CLERK);
    private static final Set<SaleAction> HAMMERS = EnumSet.of(SaleAction.SOLD, SaleAction.ACCEPT, SaleAction.PASSED);

    private ClerkAnswers() {}

    /** Returns the answer, or an empty string if the screen shows the effect by itself. */
    static String of(SaleModel sale, SaleWord command, BidResult result, ZonedDateTime now) {
        return result.accepted()
                ? effect(sale, command, result, now)
                : ClerkLine.withSlashes(rejection(sale, command, result));
    }

    private static String rejection(SaleModel sale, SaleWord command, BidResult result) {
        LotRow row = sale.row(command.lot());
        if (command.action() == SaleAction.BUY_NOW && row != null && row.lot().hasFixedPrice()) {
            return paddleLabel(sale, command.paddle()) + ": "
                    + result.outcome().why().sentence(sale.money()::format) + ".";
        }
        if (command.action() == SaleAction.UNDO
                && row != null
                && row.lot().isSold()
                && !row.lot().hasFixedPrice()) {
            return "It is too late to undo lot " + row.number() + ". Correct or void it under Results, or type #"
                    + row.number() + " reoffer to put it up again.";
        }
        return result.reason() == null
                ? "Rejected"
                : SaleSentences.rejection(result.outcome().why(), sale.money()::format);
    }

    private static String effect(SaleModel sale, SaleWord command, BidResult result, ZonedDateTime now) {
        if (command.bidKind() != null) {
            return bid(sale, command, result);
        }
        if (SHOWN_BY_THE_SCREEN.contains(command.action())) {
            return "";
        }
        String sentence = LotText.capitalised(LotText.sentences(sale).answer(command, result.outcome()));
        return command.action() == SaleAction.PADDLE ? sentence : sentence + "." + hint(sale, command, result, now);
    }

    private static String bid(SaleModel sale, SaleWord bid, BidResult result) {
        String who = paddleLabel(sale, bid.paddle());
        String amount = sale.money().format(bid.amountCents());
        if (result.outcome().purchased() > 0) {
            return who + " bought lot " + result.outcome().lot() + ".";
        }
        // The screen names the current lot, and a silent sale has none.
        LotRow row = sale.row(bid.lot());
        String lot = row == null || sale.currentLot() != null ? "" : LotText.capitalised(row.name()) + " · ";
        return switch (bid.bidKind()) {
            case BID -> lot + who + ": " + amount + outbid(sale, result);
            // The amount is left out, because others may be able to see the clerk's screen.
            case MAXIMUM -> lot + who + ": maximum recorded" + outbid(sale, result);
            case BUY_NOW -> "Lot " + result.outcome().lot() + " sold to " + who + " for " + amount + ".";
        };
    }

    /** Returns what only the clerk needs to know after a command, with a space before it, or an empty string. */
    private static String hint(SaleModel sale, SaleWord command, BidResult result, ZonedDateTime now) {
        SaleAction action = command.action();
        LotRow row = sale.row(result.outcome().lot());
        if (action == SaleAction.CLOSES) {
            return " The sale closes at " + ClosingSentences.time(command.atMs(), now)
                    + (sale.info().phase() == SalePhase.PAUSED ? ", plus the time until this break ends." : ".");
        }
        if (action == SaleAction.UNDO && (row == null || !row.lot().hasFixedPrice())) {
            return " Min bid is " + sale.money().format(Math.max(0, result.minimumCents())) + ".";
        }
        if (action == SaleAction.WITHDRAW) {
            return " #" + result.outcome().lot() + " restore brings it back.";
        }
        if (action == SaleAction.MOVE_END) {
            return " It is " + shift(command.byMs());
        }
        return HAMMERS.contains(action) ? next(sale) : "";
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
        boolean more = sale.info().way() == SaleWay.LIVE && !sale.upcomingLots().isEmpty();
        return more ? " Press N for the next lot." : "";
    }

    private static String paddleLabel(SaleModel sale, int paddle) {
        String name = sale.names().of(paddle);
        return "Paddle " + paddle + (name.isBlank() ? "" : ", " + name);
    }
}
