package org.gavel.node.event;

import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.AuctionInfo;

/** Finds out whether an event is selling. A prepared sale does not count, because it may wait for weeks. */
final class SaleActivity {
    private SaleActivity() {}

    static CompletableFuture<Boolean> isSelling(AuctionHouse house) {
        return house.status().thenCompose(status -> {
            // Each answer lists all lots of a sale, so the questions end with the first sale that has begun.
            CompletableFuture<Boolean> selling = CompletableFuture.completedFuture(false);
            for (AuctionInfo auction : status.auctions()) {
                selling = selling.thenCompose(found -> found || auction.status().isOver()
                        ? CompletableFuture.completedFuture(found)
                        : hasBegun(house, auction));
            }
            return selling;
        });
    }

    private static CompletableFuture<Boolean> hasBegun(AuctionHouse house, AuctionInfo auction) {
        return auction.isSale()
                ? house.sale(auction.auctionId()).thenApply(sale -> sale.phase() != SalePhase.PREPARED)
                : CompletableFuture.completedFuture(true);
    }
}
