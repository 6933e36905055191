package org.gavel.desktop.screens.sale;

import java.util.List;
import org.gavel.desktop.screens.bidform.BidOrigin;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.text.PlainText;

/**
 * One bid in an auction's order.
 *
 * @param timeMs the auction time
 * @param heardMs when the app received it, by the feed's clock
 * @param bidderId the bidder's ID, or an empty string for the user's bid from an earlier run of the app
 * @param bidder the bidder's name
 * @param own whether it is the user's, whichever program it came from
 * @param reason why it was rejected
 * @param lot the lot's number in a sale, or empty
 */
public record BidLine(
        long seq,
        long timeMs,
        long heardMs,
        String bidderId,
        String bidder,
        boolean own,
        long amountCents,
        boolean accepted,
        Reason reason,
        String lot,
        BidOrigin origin) {
    /**
     * Returns the line of a bid's event, or two lines, oldest first, if a maximum has taken part.
     *
     * @param me the user's bidder ID, as 16 hex digits
     */
    static List<BidLine> of(AuctionEvent event, String me, long nowMs) {
        Outcome outcome = event.outcome();
        List<PlacedBid> accepted = outcome.placedBids();
        List<PlacedBid> bids = accepted.isEmpty()
                ? List.of(new PlacedBid(outcome.by(), outcome.name(), 0, outcome.amountCents(), false))
                : accepted;
        // A clerk enters the bids of others through this app's session.
        boolean sentByUser = event.own() && outcome.lot().isEmpty();
        return bids.stream()
                .map(bid -> new BidLine(
                        event.seq(),
                        event.timeMs(),
                        nowMs,
                        bid.bidder(),
                        PlainText.line(bid.shownName()),
                        bid.bidder().equals(me) || sentByUser && !bid.automatic(),
                        bid.amountCents(),
                        !accepted.isEmpty(),
                        outcome.why(),
                        outcome.lot(),
                        BidOrigin.of(bid, outcome)))
                .toList();
    }
}
