package org.gavel.node.verification.simulation;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.LeaveResult;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.client.relay.RelayAnswer;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.web.WebGuest;

/**
 * One production {@link AuctionClient} on a machine of its own in a {@link World}; every call is told to the world's observers. A call waits for its answer
 * for ever unless the world says otherwise.
 */
public final class SimulatedClient {
    private final World world;
    private final SimulatedHost host;
    private final AuctionClient client;
    private final String name;
    private long unanswered;

    SimulatedClient(World world, SimulatedHost host, Uid uid, String name, long timeoutMs) {
        this.world = world;
        this.host = host;
        this.name = name;
        client = new AuctionClient(host, ClientSettings.defaults(world.settings().cluster(), uid, name).withTimeoutMs(timeoutMs),
            (self, listener) -> {
                LinkLayer links = new LinkLayer(host, self, world.settings().cluster(), listener);
                host.start(links);
                return links;
            });
    }

    public String name() {
        return name;
    }

    public Uid uid() {
        return client.settings().bidder();
    }

    public SimulatedHost host() {
        return host;
    }

    /** For calls that need no observer: list, status, fault, forget, release. */
    public AuctionClient client() {
        return client;
    }

    /** Calls under way. */
    public long unanswered() {
        return unanswered;
    }

    // ---------------------------------------------------------------- calls

    public CompletableFuture<StartResult> start(String itemId, long durationMs) {
        return observed(Operation.Kind.START, itemId, 0, "", () -> client.start(StartRequest.of(itemId, durationMs)));
    }

    /** Takes part; the observers hear the auction's order. */
    public CompletableFuture<JoinResult> join(String auctionId) {
        return observed(Operation.Kind.JOIN, auctionId, 0, "", () -> client.join(auctionId, listener(auctionId)));
    }

    /** Bids with a note that is unique in this world. */
    public CompletableFuture<BidResult> bid(String auctionId, long amountCents) {
        String note = world.nextNote();
        return observed(Operation.Kind.BID, auctionId, amountCents, note, () -> client.bid(auctionId, amountCents, note));
    }

    public CompletableFuture<LeaveResult> leave(String auctionId) {
        return observed(Operation.Kind.LEAVE, auctionId, 0, "", () -> client.leave(auctionId));
    }

    /** Starts a sale of many lots, which has none yet. */
    public CompletableFuture<StartResult> startSale(SaleRequest request) {
        return observed(Operation.Kind.SALE, request.name(), 0, "", () -> client.startSale(request));
    }

    /** A bid for a lot of a sale, or a clerk's word. */
    public CompletableFuture<BidResult> say(String saleId, SaleWord word) {
        return observed(new Operation(world.nextOperation(), name, Operation.Kind.SAY, saleId, word.amountCents(), "", world.nowNs(), word.sentAt(host().wallClockMs())),
            () -> client.say(saleId, word));
    }

    /** Asks how a sale stands, or what became of it; the observers hear the answer like any other news of it. */
    public void askForSale(String saleId) {
        client.sale(saleId).thenAccept(sale -> world.observers().forEach(o -> o.onSale(name, sale)));
    }

    /** Blocks or unblocks a guest, as a clerk does. */
    public CompletableFuture<Void> block(WebGuest guest, boolean blocked) {
        if (blocked) {
            world.observers().forEach(o -> o.onBlock(guest));
        }
        return client.web().block(guest.paddle(), blocked);
    }

    /** Bids for a guest through one of this client's relays. */
    public CompletableFuture<RelayAnswer> relay(String auctionId, AuctionRelay relay, RelayedBid bid) {
        world.observers().forEach(o -> o.onRelay(auctionId, bid));
        CompletableFuture<RelayAnswer> answered = relay.bid(bid);
        answered.thenAccept(answer -> world.observers().forEach(o -> o.onRelayAnswer(name, auctionId, bid, answer)));
        return answered;
    }

    private interface Call<T> {
        CompletableFuture<T> make();
    }

    private <T> CompletableFuture<T> observed(Operation.Kind kind, String auctionId, long amountCents, String note, Call<T> call) {
        return observed(new Operation(world.nextOperation(), name, kind, auctionId, amountCents, note, world.nowNs(), null), call);
    }

    private <T> CompletableFuture<T> observed(Operation operation, Call<T> call) {
        world.observers().forEach(o -> o.onInvoke(operation));
        unanswered++;
        CompletableFuture<T> answer = call.make();
        boolean atOnce = answer.isDone();
        answer.whenComplete((result, failure) -> {
            unanswered--;
            if (failure == null) {
                world.observers().forEach(o -> o.onOk(operation, result));
            } else if (atOnce) {
                world.observers().forEach(o -> o.onFail(operation, failure.getMessage()));
            } else {
                world.observers().forEach(o -> o.onInfo(operation, failure.getMessage()));
            }
        });
        return answer;
    }

    private AuctionListener listener(String auctionId) {
        return new AuctionListener() {
            @Override
            public void onEvent(AuctionEvent event) {
                world.observers().forEach(o -> o.onEvent(name, event));
            }

            @Override
            public void onSale(SaleInfo sale) {
                world.observers().forEach(o -> o.onSale(name, sale));
            }

            @Override
            public void onEnd(ClientException failure) {
                world.observers().forEach(o -> o.onEnd(name, auctionId, failure != null));
            }
        };
    }

    @Override
    public String toString() {
        return name;
    }
}
