package org.gavel.desktop.screens.auctions;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.gavel.desktop.testing.FakeHistories;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.RefusingHouse;
import org.gavel.node.client.WrappedHouse;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;

/** A house that notes what it is asked, and answers when the test says so. */
final class FakeHouse extends WrappedHouse {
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

    FakeHouse() {
        super(new RefusingHouse("this cluster has only auctions and items"));
        histories.answerFor(this);
        on(HouseCall.Start.class, call -> note(starts, new Start(call.request(), new CompletableFuture<>())).answer);
        on(HouseCall.StartSale.class, call -> note(sales, new Opened(call.request(), new CompletableFuture<>())).answer);
        on(HouseCall.Bid.class, call -> note(bids, new Bid(call.auctionId(), call.amountCents(), new CompletableFuture<>())).answer);
        on(HouseCall.Say.class, call -> note(said, new Said(call.saleId(), call.word(), new CompletableFuture<>())).answer);
        on(HouseCall.ListItems.class, call -> note(searches, new Search(call.query(), new CompletableFuture<>())).answer);
        on(HouseCall.AddItem.class, call -> note(additions, new Addition(call.item(), new CompletableFuture<>())).answer);
        on(HouseCall.RemoveItem.class, call -> removals.computeIfAbsent(call.itemId(), id -> new CompletableFuture<>()));
        on(HouseCall.EditItem.class, call -> {
            edits.put(call.itemId(), call.edit());
            return CompletableFuture.completedFuture(null);
        });
        on(HouseCall.Watch.class, call -> {
            listeners.put(call.auctionId(), ScriptedAuction.around(call.listener()));
            return CompletableFuture.completedFuture(null);
        });
        on(HouseCall.Release.class, call -> {
            released.add(call.itemId());
            return new CompletableFuture<>();
        });
        on(HouseCall.ReadStatus.class, call -> new CompletableFuture<>());
        on(HouseCall.Join.class, call -> new CompletableFuture<>());
        on(HouseCall.Leave.class, call -> new CompletableFuture<>());
        on(HouseCall.FindSurvivors.class, call -> CompletableFuture.completedFuture(List.of()));
    }

    private static <T> T note(List<T> requests, T request) {
        requests.add(request);
        return request;
    }

    @Override
    public void close() {
        listeners.clear();
    }
}
