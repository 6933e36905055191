package org.gavel.protocol.auction.sale;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.Holder;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.Recomputed;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleContext;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Undone;
import org.gavel.protocol.auction.correction.BidCorrections;
import org.gavel.protocol.auction.history.LineRecorder;
import org.gavel.protocol.auction.history.Strikes;

/**
 * Decides which bids, purchases and hammers of a sale may be taken back, and takes them back. {@link BidCorrections}
 * works out the prices that remain. {@link OlderSaleCorrections} has what earlier releases did differently.
 */
sealed class SaleCorrections permits OlderSaleCorrections {
    private final SaleList lots;
    private final SaleClock clock;
    private final SaleRostrum rostrum;
    private final SalePaddles paddles;
    private final SaleTotals totals;
    private final LineRecorder recorder;
    private final BidCorrections prices;

    SaleCorrections(
            SaleList lots,
            SaleClock clock,
            SaleRostrum rostrum,
            SalePaddles paddles,
            SaleTotals totals,
            LineRecorder recorder,
            BidCorrections prices) {
        this.lots = lots;
        this.clock = clock;
        this.rostrum = rostrum;
        this.paddles = paddles;
        this.totals = totals;
        this.recorder = recorder;
        this.prices = prices;
    }

    // ---------------------------------------------------------------- Undoing one step

    /** Takes back the last step on a lot, or the last one of a paddle unless that is 0. */
    CommandResult undo(String number, int paddle, Reason remark, SaleContext sale) {
        LotState lot = rostrum.lotOrCurrent(number);
        if (lot == null) {
            return number.isEmpty()
                    ? CommandResult.rejected(ReasonCode.NOTHING_TO_UNDO)
                    : LotRejections.unknown(number);
        }
        if (lot.lot().hasFixedPrice() && (paddle != 0 || lot.phase() == LotPhase.OPEN)) {
            return undoPurchase(lot, paddle, remark, sale);
        }
        if (clock.isClosing(lot)) {
            return CommandResult.rejected(ReasonCode.LOT_TIME_OVER, lot.lot().number());
        }
        return undoBidding(lot, paddle, remark, sale);
    }

    CommandResult undoBidding(LotState lot, int paddle, Reason remark, SaleContext sale) {
        boolean isOpen = lot.phase() == LotPhase.OPEN;
        if (paddle != 0 && lot.phase() != LotPhase.SOLD) {
            return undoCommand(lot, paddle, remark, sale);
        }
        if (isOpen && lot.standing().bids() > 0) {
            return undoCommand(lot, 0, remark, sale);
        }
        if (sale.terms().way() == SaleWay.LIVE
                && lot.lot().isKey(rostrum.front())
                && (paddle == 0 || paddle == paddles.ofLeader(lot))
                && (lot.phase() == LotPhase.SOLD || lot.phase() == LotPhase.PASSED)) {
            return undoHammer(lot, remark, sale);
        }
        return CommandResult.rejected(
                isOpen
                        ? ReasonCode.NO_BID_TO_UNDO.with(lot.lot().number())
                        : ReasonCode.TOO_LATE_TO_UNDO.with(
                                lot.lot().number(), lot.phase().word()));
    }

    private CommandResult undoHammer(LotState lot, Reason remark, SaleContext sale) {
        totals.subtractHammerPrice(lot);
        Undone hammer = lot.phase() == LotPhase.SOLD
                ? Undone.of(Undone.Kind.SOLD, sale.bidders().of(lot.standing().leader()), lot.hammerCents())
                : Undone.of(Undone.Kind.PASSED, null, 0);
        return undone(hammer, reopened(lot, clock.liveEndMs()), remark, sale.rules());
    }

    LotState reopened(LotState lot, long endsAtMs) {
        // The start price may have changed while the lot was passed.
        return lot.standing().bids() == 0
                ? lot.opened(endsAtMs)
                : lot.withPhase(LotPhase.OPEN).withEnd(endsAtMs);
    }

    /** Takes back the last unit that a paddle holds, or that anybody holds if the paddle is 0. */
    private CommandResult undoPurchase(LotState lot, int paddle, Reason remark, SaleContext sale) {
        Bidders bidders = sale.bidders();
        Purchases before = lot.purchases();
        Purchases.Order unit = before.lastUnit(paddle, bidders::of).orElse(null);
        if (unit == null) {
            ReasonCode code = paddle == 0 ? ReasonCode.NO_BID_TO_UNDO : ReasonCode.NO_PURCHASE_TO_UNDO;
            return CommandResult.rejected(code, lot.lot().number(), paddle);
        }
        Purchases.Order taken = takenBackWith(unit, before, sale.rules());
        LotState now = lot.withPurchases(before.without(taken));
        totals.countPurchases(now.purchases().orders().size() - before.orders().size(), -taken.totalCents());
        boolean unsold = now.phase() == LotPhase.SOLD && !now.canBeSold();
        return undone(
                Undone.of(
                        Undone.Kind.PURCHASE, before.holderOf(unit, bidders::of).orElseThrow(), taken.totalCents()),
                unsold ? now.withPhase(LotPhase.PASSED) : now,
                remark,
                sale.rules());
    }

    /** Returns all that an undo of this unit takes back. */
    Purchases.Order takenBackWith(Purchases.Order unit, Purchases purchases, RuleSet rules) {
        return unit;
    }

    /** Takes back the last command of a paddle, or the lot's last step if the paddle is 0. */
    private CommandResult undoCommand(LotState lot, int paddle, Reason remark, SaleContext sale) {
        if (paddle != 0 && sale.bidders().isShared(paddle)) {
            return CommandResult.rejected(ReasonCode.PADDLE_SHARED, paddle);
        }
        Recomputed undo = prices.undo(lot, paddle, sale);
        String number = lot.lot().number();
        if (store(undo) && undo.undone() != null) {
            return announce(undo.undone(), lots.lot(number), remark, sale.rules());
        }
        return paddle == 0
                ? CommandResult.rejected(ReasonCode.UNDO_BEYOND_HISTORY, number)
                : CommandResult.rejected(ReasonCode.NO_COMMAND_TO_UNDO, number, paddle);
    }

    /** Stores a lot as it is after an undo, and strikes the step from its history. */
    CommandResult undone(Undone what, LotState lot, Reason remark, RuleSet rules) {
        lots.put(lot);
        recorder.rewrite(lot, lines -> Strikes.ofUndo(lines, what.kind(), lot));
        return announce(what, lot, remark, rules);
    }

    CommandResult announce(Undone what, LotState lot, Reason remark, RuleSet rules) {
        recorder.onUndone(lot, what, remark);
        return CommandResult.done(lot).withRemark(remark).withUndone(what);
    }

    RemovalPreview previewUndo(String number, int paddle, SaleContext sale) {
        return prices.previewUndo(
                Stream.ofNullable(lots.lot(number))
                        .filter(lot -> canLoseBids(lot) && !clock.isClosing(lot))
                        .toList(),
                paddle,
                sale);
    }

    // ---------------------------------------------------------------- Removing all bids of a guest

    CommandResult removeBids(int paddle, Reason remark, long timeMs, SaleContext sale) {
        if (sale.bidders().isShared(paddle)) {
            return CommandResult.rejected(ReasonCode.PADDLE_SHARED, paddle);
        }
        Participant guest = sale.bidders().ofPaddle(paddle);
        return guest != null && store(prices.remove(coveredByRemoval(timeMs), guest, remark, sale))
                ? CommandResult.doneFor(guest).withRemark(remark)
                : CommandResult.rejected(ReasonCode.NO_BIDS_TO_REMOVE, paddle);
    }

    RemovalPreview previewRemoval(int paddle, long timeMs, SaleContext sale) {
        return prices.previewRemoval(coveredByRemoval(timeMs), paddle, sale);
    }

    List<LotState> coveredByRemoval(long timeMs) {
        return lots.all().stream().filter(this::canLoseBids).toList();
    }

    private boolean canLoseBids(LotState lot) {
        return !rostrum.isSoldOrAboutToBe(lot) && !lot.lot().hasFixedPrice();
    }

    /** Stores the new prices, and returns false if there are none. */
    private boolean store(Recomputed recomputed) {
        for (LotState now : recomputed.lots()) {
            LotState before = lots.lot(now.lot().number());
            if (before != null) {
                lots.put(totals.countBids(before, now.withLot(before.lot())));
            }
        }
        return !recomputed.lots().isEmpty();
    }

    // ---------------------------------------------------------------- Purchases that the ledger has corrected

    boolean lacks(Amendments amendments) {
        return lots.all().stream().anyMatch(lot -> amended(lot, amendments) != lot.purchases());
    }

    void amend(Amendments amendments) {
        for (LotState lot : lots.all()) {
            Purchases now = amended(lot, amendments);
            if (now != lot.purchases()) {
                totals.countPurchases(0, now.totalCents() - lot.purchases().totalCents());
                lots.put(lot.withPurchases(now));
            }
        }
    }

    /** Returns the holders whom the ledger names for the lots that are sold to a bidder. */
    Map<String, Holder> holdersOfSoldLots(Amendments amendments) {
        Map<String, Holder> holders = new HashMap<>();
        amendments.holders().forEach((number, byHammer) -> {
            LotState lot = lots.lot(number);
            if (lot != null && lot.phase() == LotPhase.SOLD && !lot.lot().hasFixedPrice()) {
                holders.compute(
                        lot.lot().number(),
                        (any, none) -> byHammer.get(lot.standing().endsAtMs()));
            }
        });
        return holders;
    }

    private static Purchases amended(LotState lot, Amendments amendments) {
        return lot.purchases()
                .correctedBy(amendments.holders().getOrDefault(lot.lot().number(), Map.of()));
    }
}
