package org.gavel.node.client;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gavel.node.client.web.NewTokens;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.Census;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.Continuation;
import org.gavel.protocol.client.Erasure;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.LeaveResult;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;

/**
 * Makes an {@link AuctionClient} that is confined to one thread callable from any thread. The owning thread does the
 * work and completes the futures.
 */
public class ConfinedClient implements AuctionHouse {
    private final Executor owner;
    private final AuctionClient client;
    private final String rejectionMessage;
    /** Holds the unanswered calls. Only the client's thread uses it. */
    private final Set<CompletableFuture<?>> inFlight;

    /**
     * Wraps a client.
     *
     * @param owner runs tasks on the client's thread, or rejects them
     * @param rejectionMessage the message with which a rejected call fails
     */
    public ConfinedClient(Executor owner, AuctionClient client, String rejectionMessage) {
        this.owner = owner;
        this.client = client;
        this.rejectionMessage = rejectionMessage;
        inFlight = new LinkedHashSet<>();
    }

    /** Shares another instance's client, for a subclass that overrides some of the calls. */
    protected ConfinedClient(ConfinedClient same) {
        owner = same.owner;
        client = same.client;
        rejectionMessage = same.rejectionMessage;
        inFlight = same.inFlight;
    }

    @Override
    public Uid bidderId() {
        return client.settings().bidder();
    }

    /** Returns the client, which may be used only on its own thread. */
    public final AuctionClient client() {
        return client;
    }

    /**
     * Runs {@code work} on the client's thread, where the client itself may be called, its futures' callbacks included.
     */
    public final void onClientThread(Consumer<AuctionClient> work) {
        submit(() -> work.accept(client));
    }

    @Override
    public CompletableFuture<AuctionList> list() {
        return call(AuctionClient::list);
    }

    @Override
    public CompletableFuture<AuctionList> list(ItemQuery query) {
        return call(c -> c.items().list(query));
    }

    @Override
    public CompletableFuture<ItemInfo> addItem(NewItem item) {
        return call(c -> c.items().add(item));
    }

    @Override
    public CompletableFuture<Void> editItem(String itemId, ItemEdit edit) {
        return call(c -> c.items().edit(itemId, edit));
    }

    @Override
    public CompletableFuture<Void> removeItem(String itemId) {
        return call(c -> c.items().remove(itemId));
    }

    @Override
    public CompletableFuture<ImportResult> importItems(List<Item> items) {
        return call(c -> c.items().importAll(items));
    }

    @Override
    public CompletableFuture<ClusterStatus> status() {
        return call(AuctionClient::status);
    }

    @Override
    public CompletableFuture<StartResult> start(StartRequest request) {
        return call(c -> c.start(request));
    }

    @Override
    public CompletableFuture<JoinResult> join(String auctionId, AuctionListener listener) {
        return call(c -> c.join(auctionId, listener));
    }

    @Override
    public void watch(String auctionId, AuctionListener listener) {
        onClientThread(c -> c.watch(auctionId, listener));
    }

    @Override
    public CompletableFuture<Quote> quote(String auctionId) {
        return call(c -> c.quote(auctionId));
    }

    @Override
    public CompletableFuture<BidResult> bid(String auctionId, long amountCents, String note) {
        return call(c -> c.bid(auctionId, amountCents, note));
    }

    @Override
    public CompletableFuture<StartResult> startSale(SaleRequest request) {
        return call(c -> c.startSale(request));
    }

    @Override
    public CompletableFuture<SaleInfo> sale(String saleId) {
        return call(c -> c.sale(saleId));
    }

    @Override
    public CompletableFuture<BidResult> say(String saleId, SaleWord word) {
        return call(c -> c.say(saleId, word));
    }

    @Override
    public CompletableFuture<String> title() {
        return call(AuctionClient::title);
    }

    @Override
    public CompletableFuture<Ledger> ledger() {
        return call(AuctionClient::ledger);
    }

    @Override
    public CompletableFuture<Ledger> record(Change change, String reason) {
        return call(c -> c.record(change, reason));
    }

    @Override
    public CompletableFuture<Ledger> recordAll(List<Change> changes, String reason) {
        return call(c -> c.recordAll(changes, reason));
    }

    @Override
    public CompletableFuture<Erasure> eraseNames() {
        return call(AuctionClient::eraseNames);
    }

    @Override
    public CompletableFuture<WebDirectory> webDirectory() {
        return call(c -> c.web().directory());
    }

    @Override
    public CompletableFuture<WebDirectory> currentWebDirectory() {
        return call(c -> c.web().currentDirectory());
    }

    @Override
    public CompletableFuture<WebGuest> checkIn(String name, String token) {
        return call(c -> c.web().checkIn(name, token));
    }

    @Override
    public CompletableFuture<WebGuest> checkIn(String name, String token, GuestContact contact) {
        return call(c -> c.web().checkIn(name, token, contact));
    }

    @Override
    public CompletableFuture<GuestContacts> contacts() {
        return call(c -> c.web().contacts());
    }

    @Override
    public CompletableFuture<Void> setContacts(Map<Integer, GuestContact> byPaddle) {
        return call(c -> c.web().setContacts(byPaddle));
    }

    @Override
    public CompletableFuture<ShortCode> shortCode(int paddle) {
        return call(c -> c.web().shortCode(paddle, false, new NewTokens()));
    }

    @Override
    public CompletableFuture<ShortCode> renewShortCode(int paddle) {
        return call(c -> c.web().shortCode(paddle, true, new NewTokens()));
    }

    @Override
    public CompletableFuture<Optional<WebGuest>> signIn(int paddle, ShortCode code, String token) {
        return call(c -> c.web().signIn(paddle, code, token));
    }

    @Override
    public CompletableFuture<Void> announceWebAddress(Uid node, String url) {
        return call(c -> c.web().announce(node, url));
    }

    @Override
    public CompletableFuture<List<SignIn>> addTokens(List<Integer> paddles) {
        return call(c -> c.web().addTokens(paddles, new NewTokens()));
    }

    @Override
    public CompletableFuture<Void> block(int paddle, boolean blocked) {
        return call(c -> c.web().block(paddle, blocked));
    }

    @Override
    public CompletableFuture<Void> signOut(int paddle) {
        return call(c -> c.web().signOut(paddle));
    }

    @Override
    public CompletableFuture<Void> setPictures(String saleOrItemId, Map<String, String> idsByLot) {
        return call(c -> c.web().setPictures(saleOrItemId, idsByLot));
    }

    @Override
    public CompletableFuture<Void> changeEvent(EventChange change) {
        return call(c -> c.web().changeEvent(change));
    }

    @Override
    public CompletableFuture<LeaveResult> leave(String auctionId) {
        return call(c -> c.leave(auctionId));
    }

    @Override
    public CompletableFuture<NodeInfo> fault(String node, String fault, long forMs) {
        return call(c -> c.fault(node, fault, forMs));
    }

    @Override
    public CompletableFuture<NodeInfo> forget(String node) {
        return call(c -> c.forget(node));
    }

    @Override
    public CompletableFuture<Void> moveName(String name) {
        return call(c -> c.moveName(name));
    }

    @Override
    public CompletableFuture<Void> release(String itemId) {
        return call(c -> c.release(itemId));
    }

    @Override
    public CompletableFuture<List<SurvivingReplica>> survivingReplicas() {
        return call(AuctionClient::survivingReplicas);
    }

    @Override
    public CompletableFuture<Census> census() {
        return call(AuctionClient::census);
    }

    @Override
    public CompletableFuture<Continuation> continueEvent(Continuation.Request request) {
        return call(c -> c.continueEvent(request));
    }

    @Override
    public CompletableFuture<EventSnapshot> eventSnapshot() {
        return call(AuctionClient::eventSnapshot);
    }

    @Override
    public AuctionHistories histories() {
        return new ConfinedHistories(this);
    }

    @Override
    public CompletableFuture<Void> recover(SurvivingReplica replica) {
        return call(c -> c.recover(replica));
    }

    @Override
    public void close() {
        onClientThread(AuctionClient::close);
    }

    /** Starts some work on the client's thread, and returns its result or the cause of its failure. */
    public final <T> CompletableFuture<T> call(Function<AuctionClient, CompletableFuture<T>> work) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        boolean accepted = submit(() -> {
            inFlight.add(answer);
            work.apply(client).whenComplete((value, failure) -> {
                inFlight.remove(answer);
                if (failure == null) {
                    answer.complete(value);
                } else {
                    answer.completeExceptionally(
                            failure instanceof CompletionException && failure.getCause() != null
                                    ? failure.getCause()
                                    : failure);
                }
            });
        });
        if (!accepted) {
            answer.completeExceptionally(new RefusedException(rejectionMessage));
        }
        return answer;
    }

    /** Fails all calls in flight, because the cluster does not admit this client. It runs on the client's thread. */
    final void failCallsInFlight(String message) {
        List.copyOf(inFlight).forEach(answer -> answer.completeExceptionally(new RefusedException(message)));
    }

    /** Returns false if the owner rejected the call. */
    final boolean submit(Runnable call) {
        try {
            owner.execute(call);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }
}
