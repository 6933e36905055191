package org.gavel.desktop.screens.auctions;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.gavel.desktop.testing.FakeHistories;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.LeaveResult;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;

/** A house that notes what it is asked, and answers when the test says so. */
final class FakeHouse implements AuctionHouse {
    /** A bid that waits for its answer. */
    record Bid(String auctionId, long amountCents, CompletableFuture<BidResult> answer) { }

    /** A start that waits for its answer. */
    record Start(StartRequest request, CompletableFuture<StartResult> answer) { }

    /** Something said to a sale, which waits for its answer. */
    record Said(String saleId, SaleWord word, CompletableFuture<BidResult> answer) { }

    /** A sale that was asked for. */
    record Opened(SaleRequest request, CompletableFuture<StartResult> answer) { }

    /** A search of the catalogue that waits for its answer. */
    record Search(ItemQuery query, CompletableFuture<AuctionList> answer) { }

    /** A new item that waits for its answer. */
    record Addition(NewItem item, CompletableFuture<ItemInfo> answer) { }

    final List<Search> searches = new CopyOnWriteArrayList<>();
    final List<Addition> additions = new CopyOnWriteArrayList<>();
    final Map<String, ItemEdit> edits = new ConcurrentHashMap<>();
    final Map<String, CompletableFuture<Void>> removals = new ConcurrentHashMap<>();
    final List<Opened> sales = new CopyOnWriteArrayList<>();
    final List<Said> said = new CopyOnWriteArrayList<>();
    final List<Bid> bids = new CopyOnWriteArrayList<>();
    final List<Start> starts = new CopyOnWriteArrayList<>();
    final List<String> released = new CopyOnWriteArrayList<>();
    final Map<String, AuctionListener> listeners = new ConcurrentHashMap<>();
    final FakeHistories histories = new FakeHistories();

    @Override
    public AuctionHistories histories() {
        return histories;
    }

    @Override
    public CompletableFuture<StartResult> start(StartRequest request) {
        Start start = new Start(request, new CompletableFuture<>());
        starts.add(start);
        return start.answer;
    }

    @Override
    public void watch(String auctionId, AuctionListener listener) {
        listeners.put(auctionId, ScriptedAuction.around(listener));
    }

    @Override
    public CompletableFuture<BidResult> bid(String auctionId, long amountCents, String note) {
        Bid bid = new Bid(auctionId, amountCents, new CompletableFuture<>());
        bids.add(bid);
        return bid.answer;
    }

    @Override
    public CompletableFuture<StartResult> startSale(SaleRequest request) {
        Opened one = new Opened(request, new CompletableFuture<>());
        sales.add(one);
        return one.answer;
    }

    @Override
    public CompletableFuture<BidResult> say(String saleId, SaleWord word) {
        Said one = new Said(saleId, word, new CompletableFuture<>());
        said.add(one);
        return one.answer;
    }

    @Override
    public CompletableFuture<AuctionList> list() {
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<AuctionList> list(ItemQuery query) {
        Search search = new Search(query, new CompletableFuture<>());
        searches.add(search);
        return search.answer;
    }

    @Override
    public CompletableFuture<ItemInfo> addItem(NewItem item) {
        Addition addition = new Addition(item, new CompletableFuture<>());
        additions.add(addition);
        return addition.answer;
    }

    @Override
    public CompletableFuture<Void> editItem(String itemId, ItemEdit edit) {
        edits.put(itemId, edit);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> removeItem(String itemId) {
        return removals.computeIfAbsent(itemId, id -> new CompletableFuture<>());
    }

    @Override
    public CompletableFuture<ClusterStatus> status() {
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<JoinResult> join(String auctionId, AuctionListener listener) {
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<LeaveResult> leave(String auctionId) {
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<NodeInfo> fault(String node, String fault, long forMs) {
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<NodeInfo> forget(String node) {
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Void> release(String itemId) {
        released.add(itemId);
        return new CompletableFuture<>();
    }

    @Override
    public void close() {
        listeners.clear();
    }
}
