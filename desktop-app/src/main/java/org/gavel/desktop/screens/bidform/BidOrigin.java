package org.gavel.desktop.screens.bidform;

import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.client.ReportedOutcome;

/** How a bid in the clerk's log came about. */
public enum BidOrigin {
    /** The bidder's own command placed it. */
    DIRECT(""),
    /** A maximum placed it in reply to somebody else's bid. */
    AUTOMATIC("by maximum"),
    BUY_NOW("buy now");

    private final String label;

    BidOrigin(String label) {
        this.label = label;
    }

    /** Returns the origin of one of the outcome's bids. */
    public static BidOrigin of(PlacedBid bid, ReportedOutcome outcome) {
        return bid.automatic() ? AUTOMATIC : outcome.isBuyNow() ? BUY_NOW : DIRECT;
    }

    /** Returns the text, followed by this origin in brackets unless the bid was direct. */
    public String addTo(String text) {
        return label.isEmpty() ? text : text + " (" + label + ")";
    }
}
