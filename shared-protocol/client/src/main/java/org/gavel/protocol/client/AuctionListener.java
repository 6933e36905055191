package org.gavel.protocol.client;

/** What a participant hears of its auction, on the host's thread. */
public interface AuctionListener {
    /** The next event of the total order. Sequence numbers only grow; what is not shown (empty and config entries) takes numbers too. */
    void onEvent(AuctionEvent event);

    /** A sale of many lots has changed: all of it, once for all events that came together. */
    default void onSale(SaleInfo sale) { }

    /** Returns true if {@link #onSale} should also receive a single auction, as a timed sale of one lot. */
    default boolean seesAuctionAsSale() {
        return false;
    }

    /** Receives news about the connection or the auction's nodes that is no event. */
    default void onNotice(NoticeKind kind, String sentence) { }

    /** The stream ended for good, with the event {@code closed} before it, or because of {@code failure} (else null). */
    default void onEnd(ClientException failure) { }
}
