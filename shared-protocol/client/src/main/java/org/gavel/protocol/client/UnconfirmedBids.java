package org.gavel.protocol.client;

import org.gavel.protocol.money.Money;

/**
 * The bids that a replica has stored, and that are not known to be committed. They may be accepted or rejected once the
 * auction has a quorum again, so they are no part of its price, its leader or its count.
 *
 * @param bids how many commands there are that would place a bid or buy something
 * @param amountCents the amount of the last one, or null if it could reveal a maximum or has been taken back
 * @param bidder the name of its bidder
 * @param bidderId the ID of that bidder (16 hex digits)
 * @param lot its lot, or null in a single auction
 * @param currency the currency of the amount, or an empty string
 */
public record UnconfirmedBids(
        long bids, Long amountCents, String bidder, String bidderId, String lot, String currency) {
    /**
     * Returns a sentence such as "1 more bid is stored but not confirmed: €200 by Ada."
     *
     * @param confirmedBids the number of bids that the reader is shown beside it
     * @param readerId the reader's ID as a bidder, or an empty string
     */
    public String sentence(long confirmedBids, String readerId) {
        boolean isOwn = bidderId.equals(readerId);
        String last = (amountCents == null ? "a bid" : Money.display(amountCents, currency))
                + (lot == null ? "" : " for lot " + lot) + " by " + (isOwn ? "you" : bidder);
        return bids
                + (confirmedBids > 0 ? " more" : "")
                + (bids == 1
                        ? " bid is stored but not confirmed: "
                        : " bids are stored but not confirmed; the last is ")
                + last
                + (isOwn ? ". Your bid waits for a quorum." : ".");
    }
}
