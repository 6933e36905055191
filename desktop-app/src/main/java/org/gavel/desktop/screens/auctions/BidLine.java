package org.gavel.desktop.screens.auctions;

import org.gavel.desktop.screens.bidform.BidOrigin;
import org.gavel.protocol.auction.Reason;

/**
 * One bid of an auction's order.
 *
 * @param seq         its number in the order
 * @param timeMs      auction time
 * @param heardMs     when it was heard here, by the feed's clock
 * @param bidder      name
 * @param own         it is the person's at this window, whichever program it came from
 * @param amountCents what was offered
 * @param accepted    whether it counted
 * @param reason      why not; empty if it did
 * @param lot         in a sale of many lots the number of the one that it was for; else empty
 */
public record BidLine(long seq, long timeMs, long heardMs, String bidder, boolean own, long amountCents, boolean accepted, Reason reason, String lot, BidOrigin origin) {
    /** Creates a line that the bidder's own command has placed. */
    public BidLine(long seq, long timeMs, long heardMs, String bidder, boolean own, long amountCents, boolean accepted, Reason reason, String lot) {
        this(seq, timeMs, heardMs, bidder, own, amountCents, accepted, reason, lot, BidOrigin.DIRECT);
    }
}
