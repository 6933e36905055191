package org.gavel.protocol.auction.sale;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;

/** Applies a clerk's changes to what a sale offers: its lots, its title and its currency. */
final class SaleEditor {
    private final SaleList lots;
    private final SaleClock clock;
    private final SaleRostrum rostrum;
    private final SaleTotals totals;

    /** Holds the title and the currency. */
    private AuctionTerms auction;

    SaleEditor(AuctionTerms auction, SaleList lots, SaleClock clock, SaleRostrum rostrum, SaleTotals totals) {
        this.auction = auction;
        this.lots = lots;
        this.clock = clock;
        this.rostrum = rostrum;
        this.totals = totals;
    }

    AuctionTerms auctionTerms() {
        return auction;
    }

    CommandResult list(List<SaleLot> given, long timeMs) {
        Optional<Reason> rejection = lots.merge(given);
        if (rejection.isPresent()) {
            return CommandResult.rejected(rejection.get());
        }
        rostrum.onListed(timeMs);
        return CommandResult.done(null);
    }

    /** @param given the wanted lot, followed by the one that the clerk saw unless the lot is new */
    CommandResult edit(List<SaleLot> given, long timeMs) {
        if (given.isEmpty()) {
            return CommandResult.rejected(ReasonCode.EMPTY_LIST);
        }
        Optional<Reason> rejection = lots.checkEdit(given.get(0), given.size() > 1 ? given.get(1) : null);
        CommandResult result =
                rejection.map(CommandResult::rejected).orElseGet(() -> list(given.subList(0, 1), timeMs));
        return result.accepted() ? CommandResult.announce(SaleAction.LOTS, null) : result;
    }

    /** Only a lot that has never been open can go without a trace, because no bid or bill refers to it. */
    CommandResult remove(String number, List<SaleLot> seen) {
        LotState lot = lots.lot(number);
        if (lot == null) {
            return LotRejections.unknown(number);
        }
        if (clock.hasBegun()) {
            return CommandResult.rejected(ReasonCode.ALREADY_BEGUN);
        }
        if (lot.phase() != LotPhase.WAITING) {
            return LotRejections.alreadyOver(lot);
        }
        if (!seen.equals(List.of(lot.lot()))) {
            return CommandResult.rejected(ReasonCode.LOT_CHANGED, lot.lot().number());
        }
        lots.remove(lot);
        return CommandResult.announce(SaleAction.LOTS, null);
    }

    CommandResult setTitle(String title) {
        return describe(SaleAction.TITLE, title, auction.item().sale().currency());
    }

    CommandResult setCurrency(String currency) {
        return describe(SaleAction.CURRENCY, auction.item().title(), currency);
    }

    private CommandResult describe(SaleAction action, String title, String currency) {
        if (totals.bids() > 0) {
            return CommandResult.rejected(ReasonCode.BIDDING_HAS_BEGUN, action.word());
        }
        if (!SaleTerms.isCurrency(currency)) {
            return CommandResult.rejected(ReasonCode.INVALID_CURRENCY);
        }
        AuctionTerms described = auction.describedAs(title, currency);
        if (described.complaint().isPresent()) {
            return CommandResult.rejected(ReasonCode.INVALID_TITLE, Item.TITLE_CHARS_MAX);
        }
        auction = described;
        return CommandResult.done(null).withRemark(Reason.ofText(action == SaleAction.TITLE ? title : currency));
    }
}
