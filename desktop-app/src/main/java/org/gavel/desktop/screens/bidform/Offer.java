package org.gavel.desktop.screens.bidform;

import org.gavel.desktop.model.MoneyFormat;
import org.gavel.protocol.auction.BidKind;

/** What the bid form sends: a bid, a maximum or a purchase at the buy-now price. */
public record Offer(BidKind kind, long cents) {
    /** Returns a phrase such as "maximum of €50". */
    public String phrase(MoneyFormat money) {
        String noun =
                switch (kind) {
                    case BID -> "bid of ";
                    case MAXIMUM -> "maximum of ";
                    case BUY_NOW -> "purchase for ";
                };
        return noun + money.format(cents);
    }

    /** Returns the label of the button that sends this offer. */
    String action(MoneyFormat money) {
        String verb =
                switch (kind) {
                    case BID -> "Bid ";
                    case MAXIMUM -> "Bid up to ";
                    case BUY_NOW -> "Buy now for ";
                };
        return verb + money.format(cents);
    }

    /** Returns the sentence, without its full stop, for an offer that was accepted and outbid in the same step. */
    public String outbidAtOnce(MoneyFormat money) {
        return "Your " + phrase(money) + " was outbid at once by another bidder's maximum";
    }
}
