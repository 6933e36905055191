package org.gavel.desktop.screens.sale;

import java.util.Optional;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.LowBid;
import org.gavel.protocol.client.AuctionEvent;

/**
 * A bid whose answer timed out. The client keeps retrying it, and the ordered events reveal its outcome, even after a
 * failover.
 *
 * @param lot the lot's number
 * @param afterSeq the sequence number of the user's latest known bid on that lot when this one was sent
 */
record UnansweredBid(String lot, long amountCents, long afterSeq, MoneyFormat money) {
    /** The outcome of such a bid, with the message for the user. */
    record Resolution(boolean accepted, String sentence) {}

    /** @param sale null if the app does not follow the auction */
    static UnansweredBid of(SaleModel sale, String lot, long amountCents, MoneyFormat money) {
        long seq = sale == null
                ? 0
                : sale.events().ownBids(lot).mapToLong(AuctionEvent::seq).max().orElse(0);
        return new UnansweredBid(lot, amountCents, seq, money);
    }

    /** Returns the outcome if the sale shows it. */
    Optional<Resolution> resolve(SaleModel sale) {
        String bid = "Your bid of " + money.format(amountCents);
        AuctionEvent own = sale.events()
                .ownBids(lot)
                .filter(event -> event.seq() > afterSeq && event.outcome().amountCents() == amountCents)
                .reduce((later, earlier) -> earlier)
                .orElse(null);
        if (own != null) {
            boolean accepted = own.outcome().isAccepted();
            // The answer is late, so the minimum bid that its reason quotes may have risen since.
            String reason = LowBid.isWhyRejected(amountCents, own.outcome())
                    ? "it was too low by then"
                    : own.outcome().why().sentence(money::format);
            return Optional.of(
                    new Resolution(accepted, bid + (accepted ? " was accepted" : " was rejected: " + reason)));
        }
        LotRow row = sale.row(lot);
        if (row == null) {
            return Optional.empty();
        }
        if (sale.isUser(row.lot().highBidder().id()) && row.lot().priceCents() == amountCents) {
            // The events in between were replaced by a snapshot or by the auction's result.
            return Optional.of(new Resolution(true, bid + " was accepted"));
        }
        return row.lot().isOpen() ? Optional.empty() : Optional.of(new Resolution(false, bid + " did not win"));
    }
}
