package org.gavel.node.web.view;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.ShortCode;

/**
 * What a web node knows about its cluster, and what it does there for guests. Every method may be called from any
 * thread, and none blocks. Futures complete, and listeners run, on the client's thread, which they must not block. A
 * future fails with a {@link org.gavel.protocol.client.ClientException} if the cluster does not answer, and with a
 * {@link GuestRefusal} if the request is refused permanently.
 */
public interface WebModel {
    /** Hears of changes, once for all that happened in one pass of the client's event loop. */
    interface Listener {
        /** Reports a new view of a sale; {@code before} is null if the sale is new to this node. */
        default void onSale(SaleView before, SaleView after) {}

        /** Reports that a sale was added to {@link #sales} or removed from it. */
        default void onSales() {}

        /** Reports that the {@link #account} or the {@link #news} of the guest with this paddle may have changed. */
        default void onAccount(int paddle) {}

        /** Reports that {@link #event} has changed. */
        default void onEvent() {}
    }

    void addListener(Listener listener);

    /** Returns what is known about the cluster as a whole. */
    EventView event();

    /** Returns the running and recently finished sales and single auctions, oldest first. */
    List<SaleView> sales();

    /**
     * Returns the IDs of the sales that have not answered this node yet, as while they have no quorum. Read them before
     * {@link #sales}, so that a sale which arrives in between is in at least one of the lists.
     */
    List<String> awaitedSales();

    /** Returns a sale that this node follows or has kept. */
    Optional<SaleView> sale(String saleId);

    /** Returns a sale, and asks the cluster first if this node does not know it, since it may just have started. */
    CompletableFuture<Optional<SaleView>> findSale(String saleId);

    /** Returns the present reading of the sale's clock. */
    long timeMs(SaleView sale);

    /** Returns the guest who owns this token. An unknown token makes the node read the directory again first. */
    CompletableFuture<Optional<GuestView>> guest(String token);

    /** Returns true if this token is new, and a guest has this name, or it may be on the guest list. */
    boolean isNameInUse(String name, String token);

    /** Checks a guest in. A repeat with the same token returns the same guest. */
    CompletableFuture<GuestView> checkIn(String name, String token, GuestContact contact);

    /** Makes a token sign a paddle in, and returns its guest, or nothing if the short code is not that paddle's. */
    CompletableFuture<Optional<GuestView>> signIn(int paddle, ShortCode code, String token);

    /** Revokes a token, or all tokens of its paddle. When the future completes, this node refuses them. */
    CompletableFuture<Void> revoke(String token, boolean wholePaddle);

    /**
     * Returns the short code of a token's paddle, or nothing if the token has been revoked.
     *
     * @param proposed becomes the code if the paddle has none
     */
    CompletableFuture<Optional<ShortCode>> shortCode(String token, ShortCode proposed);

    /**
     * Places a bid for a guest, exactly once for each key. While the auction has no auctioneer, the future waits for
     * the client's time limit, and at most 1,024 bids wait. When it completes, the views already show the bid.
     *
     * @param key the guest's idempotency key
     */
    CompletableFuture<BidAnswer> bid(GuestView guest, String saleId, String lot, GuestOffer offer, String key);

    /** Returns the guest's own lots, maximums and bills. Equal accounts mean that nothing has changed. */
    Account account(GuestView guest);

    /**
     * Returns what others have done to the guest's leads, maxima and bills: each sale's items, and then the ledger's.
     */
    List<NewsItem> news(GuestView guest);

    /** Returns a lot's history as a guest may see it, or as the public may for {@link Uid#NOBODY}. */
    CompletableFuture<LotHistory> history(String saleId, String lot, Uid guest);
}
