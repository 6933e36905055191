package org.gavel.node.web.view;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.identity.Uid;

/**
 * Corrects the guests' lots by the history. A snapshot still lists those whose bids have all been struck. It lacks
 * those for whom a clerk has bid, and after the end it lacks all but the winners.
 */
final class HistoryBidders {
    /** The history is asked for again this often, which outlasts a failover. */
    private static final int ATTEMPTS = 10;

    private static final String ALL_LOTS = "";

    /** One reading of the history of a lot, or of all lots. */
    private static final class Reading {
        /** For each lot, whether any bid of each of its bidders stands. */
        private final Map<String, Map<Uid, Boolean>> bidders = new LinkedHashMap<>();

        /** The lots that have their own, later reading. */
        private final Set<String> superseded = new HashSet<>();
        /** The lots on which a clerk may have struck bids. Those that a maximum had placed are no longer shown. */
        private final Set<String> corrected = new HashSet<>();
        /** The lots with purchases, which the ledger may move to a guest who has no line. */
        private final Set<String> bought = new HashSet<>();
        /** Whether no line is missing, so that a bidder without a line has no bid. */
        private boolean isWhole = true;

        void note(String lot, Uid bidder, boolean stands) {
            bidders.computeIfAbsent(lot, any -> new LinkedHashMap<>()).merge(bidder, stands, Boolean::logicalOr);
        }
    }

    private final AuctionClient client;
    private final String saleId;
    private final OwnLots ownLots;
    private final Runnable onChange;

    /** The readings that are in flight, by lot. */
    private final Map<String, Reading> awaited = new HashMap<>();

    private long lastBidSeq;

    HistoryBidders(AuctionClient client, String saleId, OwnLots ownLots, Runnable onChange) {
        this.client = client;
        this.saleId = saleId;
        this.ownLots = ownLots;
        this.onChange = onChange;
    }

    void onBid(String lot, Uid bidder, long seq) {
        lastBidSeq = seq;
        for (String key : List.of(lot, ALL_LOTS)) {
            if (awaited.containsKey(key)) {
                awaited.get(key).note(lot, bidder, true);
            }
        }
    }

    /** Checks a lot if something other than a bid has changed its bids. */
    void onLot(LotView.Status before, LotInfo lot, long seq) {
        boolean differs = before.bids() != lot.bids() || before.priceCents() != lot.priceCents();
        if (differs && before.bids() > 0 && seq != lastBidSeq && !lot.hasFixedPrice()) {
            if (awaited.containsKey(ALL_LOTS)) {
                awaited.get(ALL_LOTS).superseded.add(lot.lot());
            }
            check(lot.lot(), ATTEMPTS);
        }
    }

    /** Checks all lots after a snapshot. */
    void checkAll() {
        awaited.clear();
        check(ALL_LOTS, ATTEMPTS);
    }

    private void check(String lot, int attempts) {
        Reading reading = new Reading();
        awaited.put(lot, reading);
        HistoryQuery query = HistoryQuery.of(saleId, lot).seenBy(Uid.NOBODY).limitedTo(HistoryQuery.LIMIT_MAX);
        read(query, reading).whenComplete((isCurrent, failure) -> {
            if (!awaited.remove(lot, reading)) {
                return;
            }
            if (failure == null && isCurrent) {
                apply(reading);
            } else if (attempts > 1 && !client.isClosed()) {
                client.host().schedule(ClusterFollower.SILENCE_MS, () -> check(lot, attempts - 1));
            }
        });
    }

    /** Reads page by page, and returns false if one is provisional. A busy sale does not make it start again. */
    private CompletableFuture<Boolean> read(HistoryQuery query, Reading reading) {
        return client.histories().page(query).thenCompose(page -> {
            for (HistoryLine line : page.lines()) {
                String lot = line.lot().isEmpty() ? AuctionRelay.ONLY_LOT : line.lot();
                switch (line.kind()) {
                    case BID -> reading.note(lot, line.bidder().id(), line.isStandingBid());
                    case UNDO, REMOVAL, REOFFERED -> reading.corrected.add(lot);
                    case PURCHASE -> reading.bought.add(lot);
                    default -> {}
                }
                if (line.kind() == HistoryLine.Kind.REMOVAL) {
                    reading.note(lot, line.bidder().id(), false);
                }
            }
            reading.isWhole &= page.dropped() == 0 && page.unrecorded() == 0;
            boolean isCurrent = page.status() != HistoryPage.Status.PROVISIONAL;
            return isCurrent && page.hasEarlier()
                    ? read(query.before(page.lines().get(0).seq()), reading)
                    : CompletableFuture.completedFuture(isCurrent);
        });
    }

    private void apply(Reading reading) {
        reading.corrected.stream()
                .filter(lot -> reading.isWhole && !reading.bought.contains(lot))
                .forEach(lot -> ownLots.biddersOn(lot).forEach(bidder -> reading.note(lot, bidder, false)));
        reading.bidders.keySet().removeAll(reading.superseded);
        reading.bidders.forEach((lot, bidders) -> bidders.forEach((bidder, stands) -> {
            if (stands) {
                ownLots.add(bidder, lot);
            } else {
                ownLots.remove(bidder, lot);
            }
        }));
        onChange.run();
    }
}
