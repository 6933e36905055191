package org.gavel.desktop.feed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.NoAnswerException;

/** Remembers the bids that the app sends and their answers. It may be called from any thread. */
final class BidJournal {
    /** A user clicks for each bid, so only a script reaches this number. */
    private static final int BIDS_MAX = 100_000;

    private final LongSupplier clockMs;
    private final FeedBuffer buffer;
    private final Map<String, List<SentBid>> byAuction = new HashMap<>();
    private int count;
    private int senders;

    BidJournal(LongSupplier clockMs, FeedBuffer buffer) {
        this.clockMs = clockMs;
        this.buffer = buffer;
    }

    /** Returns the bids in the order in which they were sent. */
    synchronized List<SentBid> of(String auctionId) {
        return List.copyOf(byAuction.getOrDefault(auctionId, List.of()));
    }

    /** Returns a client that does the same as the given one, and enters its bids here. */
    synchronized AuctionHouse observe(AuctionHouse client) {
        int sender = ++senders;
        return new WrappedHouse(client)
                .on(HouseCall.Bid.class, bid -> enter(sender, bid.auctionId(), () -> client.call(bid)))
                .on(
                        HouseCall.Say.class,
                        say -> say.word().bidKind() == null
                                ? client.call(say)
                                : enter(sender, say.saleId(), () -> client.call(say)));
    }

    /** The bid is sent under the lock, so that the journal has the order of sending. */
    private synchronized CompletableFuture<BidResult> enter(
            int sender, String auctionId, Supplier<CompletableFuture<BidResult>> send) {
        if (count >= BIDS_MAX) {
            return send.get();
        }
        count++;
        List<SentBid> bids = byAuction.computeIfAbsent(auctionId, id -> new ArrayList<>());
        int place = bids.size();
        bids.add(new SentBid(sender, group(auctionId), clockMs.getAsLong(), SentBid.WAITING, null));
        // A dependent future would wrap the failure, and callers look at its type.
        CompletableFuture<BidResult> entered = new CompletableFuture<>();
        send.get().whenComplete((answer, failure) -> {
            lateAnswer(failure)
                    .orElseGet(() -> CompletableFuture.completedFuture(answer))
                    .whenComplete((last, givenUp) -> finish(bids, place, last));
            if (failure == null) {
                entered.complete(answer);
            } else {
                entered.completeExceptionally(failure);
            }
        });
        return entered;
    }

    /** The client keeps sending a bid after its timeout, so the bid's wait continues. */
    private static Optional<CompletableFuture<BidResult>> lateAnswer(Throwable failure) {
        return failure instanceof NoAnswerException timeout ? timeout.lateAnswer() : Optional.empty();
    }

    private synchronized void finish(List<SentBid> bids, int place, BidResult answer) {
        SentBid bid = bids.get(place);
        bids.set(place, new SentBid(bid.sender(), bid.group(), bid.sentMs(), clockMs.getAsLong(), answer));
    }

    private long group(String auctionId) {
        List<Long> groups = buffer.reports().stream()
                .filter(report -> !report.isLost())
                .flatMap(report -> report.status().perAuction().stream())
                .filter(status -> status.auctionId().equals(auctionId))
                .map(NodeReport::auctionGroup)
                .distinct()
                .toList();
        return groups.size() == 1 ? groups.get(0) : 0;
    }
}
