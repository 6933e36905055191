package org.gavel.desktop.screens.power;

import java.util.Optional;
import org.gavel.desktop.feed.Market;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;

/**
 * The accepted bids of one auction before a power cut.
 *
 * @param listed the auction as the manager last listed it
 * @param bids the accepted bids, which includes those that the app saw after that listing
 */
record BidCount(AuctionInfo listed, long bids) {
    /** Returns the same auction in the market, unless it is missing. An ID may be reused, but a group is not. */
    Optional<AuctionInfo> in(Market market) {
        return market.status().auctions().stream()
                .filter(info -> info.auctionId().equals(listed.auctionId()) && info.group() == listed.group())
                .findFirst();
    }

    /** Returns how many of these bids the auction still has. */
    long keptIn(AuctionInfo after) {
        if (after.status() == AuctionStatus.CANCELLED) {
            return 0;
        }
        long kept = Math.min(bids, after.bidding().bids());
        // A new bid could make up the number for a lost one. The price of a single item never falls, so it shows that.
        boolean highBidLost = !listed.isSale()
                && listed.bidding().bids() > 0
                && after.bidding().priceCents() < listed.bidding().priceCents();
        return highBidLost ? Math.min(kept, listed.bidding().bids() - 1) : kept;
    }
}
