package org.gavel.desktop.feed;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.Erasure;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.LeaveResult;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;

/**
 * The client of a bidder who may change their name. Watched auctions stay watched, and requests in flight still get
 * their answers.
 *
 * <p>A client keeps one name for life, so this class holds up to four: the first one for queries, the current bidder's
 * first one for following auctions, the newest one for commands, and the previous one for answers that are still due. A
 * client shows the maxima of its own bidder, so no bidder follows an auction through another's client.
 */
final class RenamableClient implements AuctionHouse {
    private final AuctionHouse queryClient;
    private volatile AuctionHouse commandClient;
    private AuctionHouse previousClient;
    private volatile AuctionHouse watchClient;

    RenamableClient(AuctionHouse first) {
        queryClient = first;
        commandClient = first;
        previousClient = first;
        watchClient = first;
    }

    /**
     * Sends all further commands through this client.
     *
     * @param otherBidder true if the client has another bidder ID, and false if only the name has changed
     */
    synchronized void switchTo(AuctionHouse next, boolean otherBidder) {
        Set<AuctionHouse> unused = clients();
        previousClient = commandClient;
        commandClient = next;
        watchClient = otherBidder ? next : watchClient;
        unused.removeAll(clients());
        unused.forEach(AuctionHouse::close);
    }

    private Set<AuctionHouse> clients() {
        Set<AuctionHouse> all = Collections.newSetFromMap(new IdentityHashMap<>());
        Collections.addAll(all, queryClient, watchClient, previousClient, commandClient);
        return all;
    }

    @Override
    public CompletableFuture<AuctionList> list() {
        return queryClient.list();
    }

    @Override
    public CompletableFuture<AuctionList> list(ItemQuery query) {
        return queryClient.list(query);
    }

    @Override
    public CompletableFuture<ItemInfo> addItem(NewItem item) {
        return commandClient.addItem(item);
    }

    @Override
    public CompletableFuture<Void> editItem(String itemId, ItemEdit edit) {
        return commandClient.editItem(itemId, edit);
    }

    @Override
    public CompletableFuture<Void> removeItem(String itemId) {
        return commandClient.removeItem(itemId);
    }

    @Override
    public CompletableFuture<ImportResult> importItems(List<Item> items) {
        return commandClient.importItems(items);
    }

    @Override
    public CompletableFuture<ClusterStatus> status() {
        return queryClient.status();
    }

    @Override
    public void watch(String auctionId, AuctionListener listener) {
        watchClient.watch(auctionId, listener);
    }

    @Override
    public CompletableFuture<Quote> quote(String auctionId) {
        return watchClient.quote(auctionId);
    }

    @Override
    public CompletableFuture<StartResult> start(StartRequest request) {
        return commandClient.start(request);
    }

    @Override
    public CompletableFuture<JoinResult> join(String auctionId, AuctionListener listener) {
        return commandClient.join(auctionId, listener);
    }

    @Override
    public CompletableFuture<BidResult> bid(String auctionId, long amountCents, String note) {
        return commandClient.bid(auctionId, amountCents, note);
    }

    @Override
    public CompletableFuture<BidResult> bidMaximum(String auctionId, long maximumCents) {
        return commandClient.bidMaximum(auctionId, maximumCents);
    }

    @Override
    public CompletableFuture<BidResult> buyNow(String auctionId, long priceCents) {
        return commandClient.buyNow(auctionId, priceCents);
    }

    @Override
    public CompletableFuture<StartResult> startSale(SaleRequest request) {
        return commandClient.startSale(request);
    }

    @Override
    public CompletableFuture<SaleInfo> sale(String saleId) {
        return watchClient.sale(saleId);
    }

    @Override
    public CompletableFuture<BidResult> say(String saleId, SaleWord command) {
        return commandClient.say(saleId, command);
    }

    @Override
    public CompletableFuture<Ledger> ledger() {
        return commandClient.ledger();
    }

    @Override
    public CompletableFuture<Ledger> record(Change change, String reason) {
        return commandClient.record(change, reason);
    }

    @Override
    public CompletableFuture<Ledger> recordAll(List<Change> changes, String reason) {
        return commandClient.recordAll(changes, reason);
    }

    @Override
    public CompletableFuture<Ledger> correct(
            String saleId, String lot, Integer paddle, Long priceCents, String reason) {
        return commandClient.correct(saleId, lot, paddle, priceCents, reason);
    }

    @Override
    public CompletableFuture<Ledger> voidSale(String saleId, String lot, String reason) {
        return commandClient.voidSale(saleId, lot, reason);
    }

    @Override
    public CompletableFuture<Ledger> checkout(String guest, PaymentMethod method) {
        return commandClient.checkout(guest, method);
    }

    @Override
    public CompletableFuture<WebDirectory> webDirectory() {
        return queryClient.webDirectory();
    }

    @Override
    public CompletableFuture<WebDirectory> currentWebDirectory() {
        return queryClient.currentWebDirectory();
    }

    @Override
    public CompletableFuture<WebGuest> checkIn(String name, String token) {
        return queryClient.checkIn(name, token);
    }

    @Override
    public CompletableFuture<Void> announceWebAddress(Uid node, String url) {
        return queryClient.announceWebAddress(node, url);
    }

    @Override
    public CompletableFuture<List<SignIn>> addTokens(List<Integer> paddles) {
        return commandClient.addTokens(paddles);
    }

    @Override
    public CompletableFuture<Void> block(int paddle, boolean blocked) {
        return commandClient.block(paddle, blocked);
    }

    @Override
    public CompletableFuture<Void> signOut(int paddle) {
        return commandClient.signOut(paddle);
    }

    @Override
    public CompletableFuture<Void> setPictures(String saleOrItemId, Map<String, String> idsByLot) {
        return commandClient.setPictures(saleOrItemId, idsByLot);
    }

    @Override
    public CompletableFuture<LeaveResult> leave(String auctionId) {
        return commandClient.leave(auctionId);
    }

    @Override
    public CompletableFuture<NodeInfo> fault(String node, String fault, long forMs) {
        return commandClient.fault(node, fault, forMs);
    }

    @Override
    public CompletableFuture<NodeInfo> forget(String node) {
        return commandClient.forget(node);
    }

    @Override
    public CompletableFuture<Erasure> eraseNames() {
        return commandClient.eraseNames();
    }

    @Override
    public CompletableFuture<Void> moveName(String name) {
        return commandClient.moveName(name);
    }

    @Override
    public CompletableFuture<Void> release(String itemId) {
        return commandClient.release(itemId);
    }

    @Override
    public synchronized void close() {
        clients().forEach(AuctionHouse::close);
    }
}
