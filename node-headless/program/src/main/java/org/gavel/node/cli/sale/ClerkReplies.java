package org.gavel.node.cli.sale;

import java.time.ZonedDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.client.prompts.ClerkEntry;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.node.text.SaleSentences;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.money.Money;

/** Words the answers to a clerk's commands for the terminal. */
final class ClerkReplies {
    /** The commands whose answer is the new state of their lot or of the sale, in place of a sentence. */
    private static final Set<SaleAction> SHOWN_BY_THE_STATE = EnumSet.of(
            SaleAction.BUY_NOW,
            SaleAction.BEGIN,
            SaleAction.NEXT,
            SaleAction.CALL,
            SaleAction.SOLD,
            SaleAction.PASSED,
            SaleAction.ACCEPT,
            SaleAction.PAUSE,
            SaleAction.RESUME,
            SaleAction.WITHDRAW,
            SaleAction.RESTORE,
            SaleAction.REOFFER,
            SaleAction.END,
            SaleAction.CLERK);

    private ClerkReplies() {}

    /** Describes what an accepted command has done. */
    static String describe(SaleWord command, BidResult result, SaleInfo now, Map<Integer, String> guests) {
        LotInfo lot = command.lot().isEmpty() ? null : now.lot(command.lot());
        String state = lot == null ? currentLot(now) : line(lot);
        SaleSentences sentences = new SaleSentences(Money::format, guests);
        SaleAction action = command.action();
        if (action == SaleAction.BID || action == SaleAction.MAXIMUM) {
            return describeBid(command, result) + state;
        }
        if (result.outcome().purchased() > 0) {
            return "paddle " + command.paddle() + " bought one; " + state;
        }
        if (action == SaleAction.WITHDRAW && lot != null && lot.soldCents() > 0) {
            return state + "; its purchases stay on the bills";
        }
        if (action == SaleAction.CLOSES) {
            return now.saleId() + " "
                    + ClosingSentences.of(now, ZonedDateTime.now()).orElse("has closed");
        }
        if (action == SaleAction.UNDO) {
            return sentences.undone(result.outcome()) + "; " + state;
        }
        if (action == SaleAction.CLOSE_LOTS) {
            return describeClosing(lot, now);
        }
        if (action == SaleAction.MOVE_END) {
            return describeEnd(lot, now);
        }
        return SHOWN_BY_THE_STATE.contains(action) ? state : sentences.answer(command, result.outcome());
    }

    /** Says what the lot's line does not show. It leaves out a maximum, because others may see the clerk's screen. */
    private static String describeBid(SaleWord bid, BidResult result) {
        if (result.reason() != null) {
            return result.reason() + "; ";
        }
        if (!result.winning()) {
            return "paddle " + bid.paddle() + " was outbid at once by an earlier maximum; ";
        }
        return bid.bidKind() == BidKind.MAXIMUM ? "the maximum of paddle " + bid.paddle() + " is recorded; " : "";
    }

    /** The answer waits until the lots are sold or passed, unless the sale is interrupted meanwhile. */
    private static String describeClosing(LotInfo lot, SaleInfo sale) {
        if (lot != null) {
            return line(lot, lot.isOpen() ? "closing" : lot.phase().word());
        }
        return sale.lots().stream().anyMatch(one -> one.isOpen() && sale.leftMs(one) == 0)
                ? "the open lots are still closing; 'sale " + sale.saleId() + "' shows the results"
                : "the lots are closed, " + SaleCommand.sold(sale);
    }

    private static String describeEnd(LotInfo lot, SaleInfo sale) {
        if (lot != null) {
            return "lot " + lot.lot() + " " + lot.title() + " ends in " + Durations.clock(sale.leftMs(lot));
        }
        long lastMs = sale.lots().stream().mapToLong(sale::leftMs).max().orElse(0);
        return "the last open lot ends in " + Durations.clock(lastMs);
    }

    /** Describes the current lot, or the sale if no lot is current. */
    static String currentLot(SaleInfo sale) {
        LotInfo lot = sale.inFront();
        if (lot == null || sale.phase() != SalePhase.RUNNING) {
            return sale.saleId() + " is " + sale.phase().word() + ", " + SaleCommand.sold(sale)
                    + ClosingSentences.of(sale, ZonedDateTime.now())
                            .filter(any -> sale.phase() != SalePhase.PAUSED)
                            .map(closing -> "; it " + closing)
                            .orElse("");
        }
        return line(lot);
    }

    private static String line(LotInfo lot) {
        String state = !lot.isOpen()
                ? lot.phase().word()
                : (lot.hasFixedPrice()
                                ? Money.format(lot.priceCents()) + " each"
                                : "asking " + Money.format(lot.minimumCents()))
                        + (lot.timing().calls() == 1
                                ? ", going once"
                                : lot.timing().calls() > 1 ? ", going twice" : "")
                        + (lot.amounts().buyNowCents() == null || lot.hasFixedPrice()
                                ? ""
                                : ", buy now " + Money.format(lot.amounts().buyNowCents()));
        return line(lot, state);
    }

    private static String line(LotInfo lot, String state) {
        String highBid = lot.highBidder().isNobody() ? "" : ", " + Money.format(lot.priceCents()) + " by " + lot.who();
        return "lot " + lot.lot() + " " + lot.title() + highBid + ": " + state
                + (lot.hasFixedPrice() ? ", " + lot.fixedPrice().describe() : "");
    }

    /** Says how a lot can still be changed after the sale has refused to change it because it is sold. */
    static Optional<String> lateRemedy(SaleWord command, SaleInfo sale) {
        LotInfo lot = ClerkEntry.lotOf(command, sale);
        if (lot == null
                || !lot.isSold()
                || !List.of(SaleAction.UNDO, SaleAction.WITHDRAW, SaleAction.NEXT)
                        .contains(command.action())
                || command.action() == SaleAction.NEXT && command.lot().isEmpty()) {
            return Optional.empty();
        }
        if (lot.hasFixedPrice()) {
            return Optional.of(
                    "'#" + lot.lot()
                            + " PADDLE undo' takes a purchase back while the sale runs, and 'correct' changes one by its number in 'results'");
        }
        String correct = "'correct " + sale.saleId() + "/" + lot.lot();
        return Optional.of(correct + " --paddle N --price AMOUNT' changes the buyer or the price, and " + correct
                + " --void' cancels the sale"
                + (sale.phase() == SalePhase.FINISHED ? "" : "; 'reoffer " + lot.lot() + "' puts the lot up again"));
    }
}
