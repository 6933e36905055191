package org.gavel.desktop.screens.bidform;

import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.protocol.auction.BidKind;

/**
 * What the bid form sends: a bid, a maximum or a purchase.
 *
 * @param count how many are bought at a fixed price, or 0 if the item takes bids
 */
public record Offer(BidKind kind, long cents, int count) {
    /** Returns a phrase such as "maximum of €50". */
    public String phrase(MoneyFormat money) {
        String noun =
                switch (kind) {
                    case BID -> "bid of ";
                    case MAXIMUM -> "maximum of ";
                    case BUY_NOW -> "purchase for ";
                };
        return noun + total(money);
    }

    /** Returns the label of the button that sends this offer. */
    String action(MoneyFormat money) {
        String verb =
                switch (kind) {
                    case BID -> "Bid ";
                    case MAXIMUM -> "Bid up to ";
                    case BUY_NOW -> count == 0 ? "Buy now for " : "Buy " + count + " for ";
                };
        return verb + total(money);
    }

    String total(MoneyFormat money) {
        return money.format(Math.max(1, count) * cents);
    }

    /** Returns the sentence, without its full stop, for an offer that was accepted and outbid in the same step. */
    public String outbidAtOnce(MoneyFormat money) {
        return "Your " + phrase(money) + " was outbid at once by another bidder's maximum";
    }
}
