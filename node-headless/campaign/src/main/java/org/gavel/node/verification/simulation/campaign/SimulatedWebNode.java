package org.gavel.node.verification.simulation.campaign;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.client.relay.RelayAnswer;
import org.gavel.protocol.client.relay.RelayListener;

/** Stands for a web node without its HTTP server: one client that follows every auction through a relay. */
final class SimulatedWebNode {
    private static final long POLL_MS = 500;

    /** Is a lot as this node shows it. */
    record Shown(String auctionId, LotInfo lot) {}

    private final SimulatedClient client;
    private final Map<String, Followed> auctions = new LinkedHashMap<>();

    SimulatedWebNode(SimulatedClient client) {
        this.client = client;
        client.host().execute(this::poll);
    }

    SimulatedClient client() {
        return client;
    }

    private void poll() {
        client.client().recentAuctions().whenComplete((recent, failure) -> client.host()
                .execute(() -> {
                    if (failure == null) {
                        recent.auctions().forEach(this::follow);
                    }
                    client.host().schedule(POLL_MS, this::poll);
                }));
    }

    private void follow(AuctionInfo auction) {
        Followed followed = auctions.computeIfAbsent(auction.auctionId(), any -> new Followed());
        if (followed.relay == null || followed.relay.isEnded() && !followed.relay.isOver()) {
            followed.relay = client.client().relay(auction.auctionId(), auction.group(), followed);
        }
    }

    /** Returns the lots of all auctions that are not known to be over. */
    List<Shown> lots() {
        return auctions.entrySet().stream()
                .filter(auction -> !auction.getValue().relay.isOver())
                .flatMap(auction ->
                        auction.getValue().lots.values().stream().map(lot -> new Shown(auction.getKey(), lot)))
                .toList();
    }

    /** Relays a bid. It must be called on the client's host. */
    CompletableFuture<RelayAnswer> bid(String auctionId, RelayedBid bid) {
        Followed followed = auctions.get(auctionId);
        return followed == null
                ? CompletableFuture.failedFuture(new NoAnswerException(client + " does not follow " + auctionId))
                : client.relay(auctionId, followed.relay, bid);
    }

    private static final class Followed implements RelayListener {
        private final Map<String, LotInfo> lots = new LinkedHashMap<>();
        private AuctionRelay relay;

        @Override
        public void onLots(List<LotInfo> all, boolean restored) {
            all.forEach(this::onLot);
        }

        @Override
        public void onLot(LotInfo lot) {
            lots.put(lot.lot(), lot);
        }
    }
}
