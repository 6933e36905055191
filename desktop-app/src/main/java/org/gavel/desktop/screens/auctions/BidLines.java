package org.gavel.desktop.screens.auctions;

import java.util.List;
import org.gavel.desktop.screens.bidform.BidOrigin;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.text.PlainText;

/** Turns the event of a bid into lines of the history. */
final class BidLines {
    private BidLines() {}

    /**
     * Returns one line, or two, oldest first, if a maximum has taken part.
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
