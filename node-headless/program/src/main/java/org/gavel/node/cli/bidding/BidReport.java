package org.gavel.node.cli.bidding;

import com.google.gson.JsonObject;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.Json;

/**
 * Tells a bidder what became of a bid, a maximum or a buy-now.
 *
 * @param auction the auction's ID, or the sale's ID with the lot
 * @param amountCents the bid, the maximum or the buy-now price
 */
record BidReport(String auction, BidKind kind, long amountCents, BidResult result) {
    /** Returns true if the bid was accepted, and an earlier maximum has answered it. */
    private boolean isOutbid() {
        return result.accepted() && !result.outcome().leader().isEmpty() && !result.winning();
    }

    String sentence() {
        String amount = Money.format(amountCents);
        String subject = kind == BidKind.MAXIMUM ? "your maximum of " + amount : amount;
        if (!result.accepted()) {
            return kind == BidKind.BUY_NOW ? "you did not buy " + auction : subject + " is rejected";
        }
        String event = result.seq() > 0 ? " (event " + result.seq() + ")" : "";
        int count = result.outcome().purchased();
        if (count > 0) {
            return "you bought " + count + " of " + auction + " for " + Money.format(count * amountCents) + event;
        }
        if (kind == BidKind.BUY_NOW) {
            return "you bought " + auction + " for " + amount + event;
        }
        if (isOutbid()) {
            return "you are not winning " + auction + ": " + subject + " was outbid at once by an earlier maximum"
                    + event + "; the price is " + Money.format(result.priceCents())
                    + (known(result.minimumCents()) == null
                            ? ""
                            : ", and the next bid is at least " + Money.format(result.minimumCents()));
        }
        if (result.seq() == 0) {
            return subject + " was the highest bid when " + auction + " ended";
        }
        return kind == BidKind.BID
                ? amount + " is the high bid in " + auction + event
                : "you are winning " + auction + " at " + Money.format(result.priceCents()) + ", with a maximum of "
                        + amount + event;
    }

    /** Returns the object for {@code --json} (docs/reference/json.md). */
    JsonObject toJson() {
        boolean accepted = result.accepted();
        boolean winning = accepted && !isOutbid();
        return Json.object(
                "result",
                accepted ? "accepted" : "rejected",
                "seq",
                result.seq(),
                "priceCents",
                known(result.priceCents()),
                "reason",
                accepted ? null : result.reason(),
                "reasonCode",
                accepted ? null : result.reasonCode(),
                "minimumCents",
                winning ? null : known(result.minimumCents()),
                "outbid",
                isOutbid() ? true : null,
                "maximumCents",
                winning && kind == BidKind.MAXIMUM ? amountCents : null,
                "bought",
                accepted && kind == BidKind.BUY_NOW ? true : null,
                "count",
                result.outcome().purchased() == 0 ? null : result.outcome().purchased());
    }

    private static Long known(long cents) {
        return cents == ReportedOutcome.ABSENT ? null : cents;
    }
}
