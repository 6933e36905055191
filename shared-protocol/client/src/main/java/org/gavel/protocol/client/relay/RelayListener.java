package org.gavel.protocol.client.relay;

import java.util.List;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.sale.SaleNews;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.identity.Uid;

/** Hears what changes in the auction of an {@link AuctionRelay}, whose methods already reflect the change. */
public interface RelayListener {
    /**
     * Reports all lots, in order.
     *
     * @param restored true if they come from a snapshot, so that any change may have been missed; false if one entry
     *     added or reordered lots
     */
    default void onLots(List<LotInfo> lots, boolean restored) {}

    /** Reports a lot that an entry has changed, if only in its high bidder's maximum. */
    default void onLot(LotInfo lot) {}

    /** Reports an accepted bid, maximum or purchase and the bids that it placed, oldest first, before its lot. */
    default void onBid(String lot, Uid bidder, List<PlacedBid> placed) {}

    /** Reports the news of all guests of a sale, together with {@link #onLots}. */
    default void onAllNews(SaleNews news) {}

    /** Reports all items of a guest whose news an entry has changed. */
    default void onNews(Uid guest, List<SaleNews.Item> items) {}

    /** Reports that a command of this bidder has had no effect, through whichever relay it came. */
    default void onRefused(Uid bidder) {}

    /** Follows all other reports, and also reports a change of the clock or the connection, and the relay's end. */
    default void onProgress() {}
}
