package org.gavel.node.web.view;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;

/**
 * Reads the histories of one sale's lots for all phones. They share a lot's public lines, and a guest's private lines
 * are read again after that guest's own attempts. So a bid costs two questions, however many phones are watching.
 */
final class SaleHistory {
    /** A phone asks when it opens a lot and when that lot changes, so only busy lots are worth keeping. */
    private static final int LOTS_MAX = 64;
    /** This is more than the event streams of one node. */
    private static final int GUESTS_MAX = 2_000;
    /** Older bids have only their time of day. */
    private static final int SALE_TIMES_MAX = 10_000;
    /** A new name changes no lot, and shows after this time. */
    private static final long PUBLIC_AGE_MS_MAX = 5_000;
    /** An attempt after the end that another web node has reported shows after this time. */
    private static final long PRIVATE_AGE_MS_MAX = 120_000;
    /** After this time, a reader gets what this node has read before. */
    private static final long WAIT_MS = 2_000;

    /** The private lines of the lot that a guest has looked at last. */
    private record Own(String lot, CachedHistory lines) {}

    private final AuctionClient client;
    private final String saleId;
    private final Map<String, CachedHistory> byLot = BoundedCollections.map(LOTS_MAX);
    private final Map<Uid, Own> byGuest = BoundedCollections.map(GUESTS_MAX);
    /** The sale's clock by seq, which the API gives beside the history's time of day. */
    private final Map<Long, Long> saleTimesMs = Collections.synchronizedMap(BoundedCollections.map(SALE_TIMES_MAX));

    SaleHistory(AuctionClient client, String saleId) {
        this.client = client;
        this.saleId = saleId;
    }

    void onSnapshot() {
        byLot.values().forEach(CachedHistory::outdate);
        byGuest.values().forEach(own -> own.lines().outdate());
    }

    void onLotChanged(String lot) {
        Optional.ofNullable(byLot.get(lot)).ifPresent(CachedHistory::outdate);
    }

    void onBid(Uid bidder, long seq, long saleTimeMs) {
        saleTimesMs.put(seq, saleTimeMs);
        onAttempt(bidder);
    }

    void onAttempt(Uid bidder) {
        Optional.ofNullable(byGuest.get(bidder)).ifPresent(own -> own.lines().outdate());
    }

    /** Returns a lot's history as this guest may see it, or as the public may for {@link Uid#NOBODY}. */
    CompletableFuture<LotHistory> read(String lot, Uid guest) {
        CompletableFuture<HistoryPage> shared =
                inTime(byLot.computeIfAbsent(lot, number -> cache(lot, Uid.NOBODY, line -> true)), PUBLIC_AGE_MS_MAX);
        if (guest.isNobody()) {
            return shared.thenApply(page -> new LotHistory(page, null, this::saleTimeMs));
        }
        Own own = byGuest.compute(
                guest,
                (id, known) -> known != null && known.lot().equals(lot)
                        ? known
                        : new Own(lot, cache(lot, guest, HistoryLine::isPrivate)));
        return shared.thenCombine(
                        inTime(own.lines(), PRIVATE_AGE_MS_MAX),
                        (page, ofGuest) -> new LotHistory(page, ofGuest, this::saleTimeMs))
                .thenCompose(history -> withCurrentMaxima(history, own.lines()));
    }

    private CompletableFuture<LotHistory> withCurrentMaxima(LotHistory history, CachedHistory own) {
        if (!history.mayHaveStruckMaximum()) {
            return CompletableFuture.completedFuture(history);
        }
        own.outdate();
        return inTime(own, PRIVATE_AGE_MS_MAX)
                .thenApply(page -> new LotHistory(history.shared(), page, this::saleTimeMs));
    }

    private long saleTimeMs(long seq) {
        return saleTimesMs.getOrDefault(seq, 0L);
    }

    private CachedHistory cache(String lot, Uid reader, Predicate<HistoryLine> isKept) {
        return new CachedHistory(
                client.histories(), HistoryQuery.of(saleId, lot).seenBy(reader), isKept);
    }

    private CompletableFuture<HistoryPage> inTime(CachedHistory cache, long ageMsMax) {
        CompletableFuture<HistoryPage> page =
                cache.read(client.host().nowMs(), ageMsMax).copy();
        if (!page.isDone()) {
            Host.Cancellable timeout = client.host().schedule(WAIT_MS, () -> page.complete(cache.lastKnown()));
            page.thenRun(timeout::cancel);
        }
        return page;
    }
}
