package org.gavel.node.web.view;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.identity.Uid;

/**
 * Takes a lot out of the accounts of the guests whose bids on it have all been struck, which only the history shows.
 */
final class StruckBidders {
    /** The history is asked for again this often, which outlasts a failover. */
    private static final int ATTEMPTS = 10;

    private final AuctionClient client;
    private final String saleId;
    private final OwnLots ownLots;
    private final Runnable onChange;
    /** For each lot whose history is awaited, the guests who have bid on it in the meantime. */
    private final Map<String, Set<Uid>> awaited = new HashMap<>();

    private long lastBidSeq;

    StruckBidders(AuctionClient client, String saleId, OwnLots ownLots, Runnable onChange) {
        this.client = client;
        this.saleId = saleId;
        this.ownLots = ownLots;
        this.onChange = onChange;
    }

    void onBid(String lot, Uid bidder, long seq) {
        lastBidSeq = seq;
        if (awaited.containsKey(lot)) {
            awaited.get(lot).add(bidder);
        }
    }

    /** Checks a lot if something other than a bid has changed its bids. */
    void onLot(LotView.Status before, LotInfo lot, long seq) {
        boolean differs = before.bids() != lot.bids() || before.priceCents() != lot.priceCents();
        if (differs && before.bids() > 0 && seq != lastBidSeq && !lot.hasFixedPrice()) {
            check(lot.lot(), ATTEMPTS);
        }
    }

    /**
     * Checks the lots that have struck bids on the sale's newest page, because a snapshot still lists their bidders.
     */
    void checkRecent() {
        client.histories().page(query("").limitedTo(HistoryQuery.LIMIT_MAX)).thenAccept(page -> page.lines().stream()
                .filter(HistoryLine::struck)
                .map(HistoryLine::lot)
                .distinct()
                .forEach(lot -> check(lot, ATTEMPTS)));
    }

    private void check(String lot, int attempts) {
        Set<Uid> bidding = new HashSet<>();
        awaited.put(lot, bidding);
        client.histories().all(query(lot)).whenComplete((page, failure) -> {
            if (awaited.get(lot) != bidding) {
                return;
            }
            awaited.remove(lot);
            if (failure == null && page.status() != HistoryPage.Status.PROVISIONAL) {
                page.ranking().forEach(bid -> bidding.add(bid.bidder().id()));
                page.lines().stream()
                        .filter(line -> line.kind() == HistoryLine.Kind.BID)
                        .map(line -> line.bidder().id())
                        .filter(bidder -> !bidding.contains(bidder))
                        .forEach(bidder -> ownLots.remove(bidder, lot));
                onChange.run();
            } else if (attempts > 1 && !client.isClosed()) {
                client.host().schedule(ClusterFollower.SILENCE_MS, () -> check(lot, attempts - 1));
            }
        });
    }

    private HistoryQuery query(String lot) {
        return HistoryQuery.of(saleId, lot).seenBy(Uid.NOBODY);
    }
}
