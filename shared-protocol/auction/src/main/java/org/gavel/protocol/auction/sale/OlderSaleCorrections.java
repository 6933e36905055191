package org.gavel.protocol.auction.sale;

import java.util.List;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleContext;
import org.gavel.protocol.auction.Undone;
import org.gavel.protocol.auction.correction.BidCorrections;
import org.gavel.protocol.auction.history.LineRecorder;

/** Applies the corrections in a stored log from before {@link RuleSet#FORMAT_19}, so that they keep their results. */
final class OlderSaleCorrections extends SaleCorrections {
    private final SaleClock clock;
    private final SaleTotals totals;

    OlderSaleCorrections(
            SaleList lots,
            SaleClock clock,
            SaleRostrum rostrum,
            SalePaddles paddles,
            SaleTotals totals,
            LineRecorder recorder,
            BidCorrections prices) {
        super(lots, clock, rostrum, paddles, totals, recorder, prices);
        this.clock = clock;
        this.totals = totals;
    }

    /** The paddle is ignored, and the few earlier bids that a lot remembers come before its history. */
    @Override
    CommandResult undoBidding(LotState lot, int paddle, Reason remark, SaleContext sale) {
        boolean isOpen = lot.phase() == LotPhase.OPEN;
        if (isOpen && !lot.earlier().isEmpty()) {
            return undone(
                    lot.lastEntered(sale.bidders()), totals.countBids(lot, lot.withoutLastBid()), remark, sale.rules());
        }
        return isOpen && !sale.rules().includes(RuleSet.FORMAT_18)
                ? CommandResult.rejected(
                        ReasonCode.NO_BID_TO_UNDO.with(lot.lot().number()))
                : super.undoBidding(lot, 0, remark, sale);
    }

    @Override
    LotState reopened(LotState lot, long endsAtMs) {
        return lot.withPhase(LotPhase.OPEN).withEnd(endsAtMs);
    }

    @Override
    Purchases.Order takenBackWith(Purchases.Order unit, Purchases purchases, RuleSet rules) {
        return rules.includes(RuleSet.FORMAT_11) ? unit : purchases.orderOf(unit);
    }

    @Override
    CommandResult announce(Undone what, LotState lot, Reason remark, RuleSet rules) {
        CommandResult result = super.announce(what, lot, remark, rules);
        return rules.includes(RuleSet.FORMAT_8)
                ? result
                : CommandResult.done(lot).withRemark(remark);
    }

    @Override
    CommandResult removeBids(int paddle, Reason remark, long timeMs, SaleContext sale) {
        return sale.rules().includes(RuleSet.FORMAT_18)
                ? super.removeBids(paddle, remark, timeMs, sale)
                : CommandResult.rejected(ReasonCode.UNKNOWN_SALE_COMMAND);
    }

    @Override
    List<LotState> coveredByRemoval(long timeMs) {
        return clock.running("", timeMs);
    }
}
