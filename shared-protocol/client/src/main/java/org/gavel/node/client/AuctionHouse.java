package org.gavel.node.client;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;

/**
 * The whole client of the auction house. Any thread may call it, and any number of calls may be in flight. Futures
 * complete on the client's own thread, which a callback must not block, and fail with a {@link ClientException}.
 *
 * <p>Every request goes through {@link #call}, so an implementation overrides none of the default methods.
 */
public interface AuctionHouse extends BiddingApi, ItemApi, LedgerApi, GuestApi, OperationsApi, AutoCloseable {
    /** Returns the ID under which this client bids. */
    Uid bidderId();

    /** Removes a sale from phones, the projector and the bills, and ends it. It can be repeated after a failure. */
    default CompletableFuture<Ledger> cancelSale(String saleId, String reason) {
        return SaleCancellation.run(this, saleId, reason);
    }

    /** Ends the client's thread. Calls in flight fail. */
    @Override
    void close();
}
