package org.gavel.node.client;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.text.Names;

/** Finds a bidder of single auctions who has won none of them. The ledger knows only their buyers. */
public final class OutbidGuests {
    /** Each auction costs a request, and a mistyped name should be refused quickly. */
    private static final int AUCTIONS_MAX = 100;

    private OutbidGuests() {}

    /** Searches the histories of the latest single auctions for this name. */
    public static CompletableFuture<Optional<Guest>> find(AuctionHouse house, Ledger ledger, String name) {
        List<SaleResult> singles =
                ledger.sales().stream().filter(SaleResult::single).toList();
        CompletableFuture<Optional<Guest>> search = CompletableFuture.completedFuture(Optional.empty());
        for (int i = singles.size() - 1; i >= Math.max(0, singles.size() - AUCTIONS_MAX); i--) {
            String auctionId = singles.get(i).saleId();
            search = search.thenCompose(
                    found -> found.isPresent() ? CompletableFuture.completedFuture(found) : in(house, auctionId, name));
        }
        return search;
    }

    private static CompletableFuture<Optional<Guest>> in(AuctionHouse house, String auctionId, String name) {
        return house.histories()
                .all(HistoryQuery.of(auctionId, ""))
                .thenApply(page -> page.lines().stream()
                        .map(line -> Bidder.of(auctionId, line.bidder()))
                        .filter(bidder -> !bidder.name().isEmpty() && Names.isSame(bidder.name(), name))
                        .findFirst()
                        .map(bidder ->
                                new Guest(bidder.name(), List.of(), bidder.name(), List.of(bidder), bidder.name())))
                .exceptionally(failure -> Optional.empty());
    }
}
