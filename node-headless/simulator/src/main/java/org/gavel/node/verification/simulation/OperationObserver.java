package org.gavel.node.verification.simulation;

import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.relay.RelayAnswer;
import org.gavel.protocol.web.WebGuest;

/**
 * Hears all that the clients of a {@link World} ask and are told, in the order in which it happens: what a history (invoke, ok, fail, info) is written from.
 * Called on the world's thread; {@link World#nowNs} says when.
 */
public interface OperationObserver {
    /** A client calls. */
    default void onInvoke(Operation operation) { }

    /**
     * It was answered.
     *
     * @param result a {@code StartResult}, {@code JoinResult}, {@code BidResult} (accepted or rejected: both have their place in the order; place 0: answered by
     *               the client's own library because the auction was over) or {@code LeaveResult}
     */
    default void onOk(Operation operation, Object result) { }

    /** It certainly had no effect: it was refused before anything was sent. */
    default void onFail(Operation operation, String reason) { }

    /** It failed and may have had its effect, or may have it yet. */
    default void onInfo(Operation operation, String reason) { }

    /** The next event of an auction's total order reached a client that takes part or watches. */
    default void onEvent(String process, AuctionEvent event) { }

    /** A client shows how a sale of many lots stands. */
    default void onSale(String process, SaleInfo sale) { }

    /** A web node has checked a guest in, perhaps not for the first time. */
    default void onCheckIn(String token, WebGuest guest) { }

    /** A clerk asks to block a guest. The request may take effect at any later time, or never. */
    default void onBlock(WebGuest guest) { }

    /** A web node relays one attempt of a guest's bid. */
    default void onRelay(String auctionId, RelayedBid bid) { }

    /** A web node answers one attempt of a guest's bid. */
    default void onRelayAnswer(String process, String auctionId, RelayedBid bid, RelayAnswer answer) { }

    /** A client's stream of an auction ended for good. */
    default void onEnd(String process, String auctionId, boolean failed) { }
}
