package org.gavel.desktop.feed;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;

/**
 * Two automatic bidders who offer the same amount at the same time, so that only the auctioneer's order decides between
 * them. They are ordinary clients.
 */
public final class EqualBidders {
    /** The names label them wherever a bidder is shown. */
    static final List<String> NAMES = List.of("Kim (automatic)", "Lou (automatic)");

    private final List<AuctionHouse> clients;

    /** The auction that they have joined last. */
    private volatile String joined = "";

    /** One of the two bids, with the auctioneer's answer. */
    public record Placed(String name, long cents, BidResult result) {}

    /** The function opens a client under a name. */
    EqualBidders(Function<String, AuctionHouse> open) {
        clients = NAMES.stream().map(open).toList();
    }

    /** Offers the minimum bid twice, and returns both bids in the auction's order. */
    CompletableFuture<List<Placed>> bid(String auctionId) {
        return join(auctionId)
                .thenCompose(done -> clients.get(0).quote(auctionId))
                .thenCompose(quote -> bid(auctionId, quote.minimumCents()));
    }

    /** Both join first, so that neither bid waits for a search or a join. */
    private CompletableFuture<Void> join(String auctionId) {
        if (auctionId.equals(joined)) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.allOf(clients.stream()
                        .map(client -> client.join(auctionId, event -> {}))
                        .toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> joined = auctionId);
    }

    private CompletableFuture<List<Placed>> bid(String auctionId, long cents) {
        if (cents == ReportedOutcome.ABSENT) {
            return CompletableFuture.failedFuture(new RefusedException("The auction takes no more bids."));
        }
        return bid(0, auctionId, cents).thenCombine(bid(1, auctionId, cents), (one, other) -> Stream.of(one, other)
                .sorted(Comparator.comparingLong(bid -> bid.result().seq()))
                .toList());
    }

    private CompletableFuture<Placed> bid(int bidder, String auctionId, long cents) {
        return clients.get(bidder)
                .bid(auctionId, cents, null)
                .thenApply(result -> new Placed(NAMES.get(bidder), cents, result));
    }
}
