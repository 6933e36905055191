package org.gavel.protocol.client;

import java.util.Optional;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.Plurals;

/**
 * The best replica that is left of an auction or a sale without a quorum.
 *
 * @param title the title of the item or the sale
 * @param node the node that has the replica
 * @param epoch the epoch of the replica's last entry, or of a later recovery that the replica lacks
 * @param bids the number of accepted bids in the replica
 * @param lastBid the outcome of the last of them, unless there is none, it was taken back, a snapshot has replaced it,
 *     or it is a maximum that is not known to be committed
 * @param currency the currency of a sale, or an empty string
 */
public record SurvivingReplica(
        String auctionId,
        String title,
        NodeInfo node,
        long epoch,
        long bids,
        Optional<ReportedOutcome> lastBid,
        String currency) {

    /** Returns a sentence that says what the replica has, and what is lost if the auction continues from it. */
    public String describe() {
        String has = bids == 0 ? "no bids" : Plurals.count(bids, "bid");
        return "The surviving copy of '" + title + "' has " + has
                + lastBid.map(bid -> "; the last is " + describe(bid)).orElse("")
                + ". Any bid that it lacks is lost, even an accepted one, and must be placed again.";
    }

    /** Returns the amount of an accepted bid, or the price of a buy-now. */
    public static long centsOf(ReportedOutcome bid) {
        return bid.isBuyNow() ? bid.priceCents() : bid.amountCents();
    }

    private String describe(ReportedOutcome bid) {
        return Money.display(centsOf(bid), currency)
                + (bid.name().isEmpty() ? "" : " by " + bid.name())
                + (bid.lot().isEmpty() ? "" : " for lot " + bid.lot());
    }
}
