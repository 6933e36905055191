package org.gavel.node.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.web.NewTokens;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.client.AuctionClient;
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
 * A request to the auction house, with its arguments. Each method of {@link AuctionHouse} makes such calls, and
 * documents them.
 *
 * @param <T> the type of the answer
 */
public sealed interface HouseCall<T> {
    /** Carries out this call. It must run on the client's thread. */
    CompletableFuture<T> sendWith(AuctionClient client);

    record Start(StartRequest request) implements HouseCall<StartResult> {
        @Override
        public CompletableFuture<StartResult> sendWith(AuctionClient client) {
            return client.start(request);
        }
    }

    record StartSale(SaleRequest request) implements HouseCall<StartResult> {
        @Override
        public CompletableFuture<StartResult> sendWith(AuctionClient client) {
            return client.startSale(request);
        }
    }

    record Join(String auctionId, AuctionListener listener) implements HouseCall<JoinResult> {
        @Override
        public CompletableFuture<JoinResult> sendWith(AuctionClient client) {
            return client.join(auctionId, listener);
        }
    }

    record Watch(String auctionId, AuctionListener listener) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            client.watch(auctionId, listener);
            return CompletableFuture.completedFuture(null);
        }
    }

    record Leave(String auctionId) implements HouseCall<LeaveResult> {
        @Override
        public CompletableFuture<LeaveResult> sendWith(AuctionClient client) {
            return client.leave(auctionId);
        }
    }

    record ReadQuote(String auctionId) implements HouseCall<Quote> {
        @Override
        public CompletableFuture<Quote> sendWith(AuctionClient client) {
            return client.quote(auctionId);
        }
    }

    record ReadSale(String saleId) implements HouseCall<SaleInfo> {
        @Override
        public CompletableFuture<SaleInfo> sendWith(AuctionClient client) {
            return client.sale(saleId);
        }
    }

    record Bid(String auctionId, long amountCents, String note) implements HouseCall<BidResult> {
        @Override
        public CompletableFuture<BidResult> sendWith(AuctionClient client) {
            return client.bid(auctionId, amountCents, note);
        }
    }

    record Say(String saleId, SaleWord word) implements HouseCall<BidResult> {
        @Override
        public CompletableFuture<BidResult> sendWith(AuctionClient client) {
            return client.say(saleId, word);
        }
    }

    record ReadHistory(HistoryQuery query) implements HouseCall<HistoryPage> {
        @Override
        public CompletableFuture<HistoryPage> sendWith(AuctionClient client) {
            return client.histories().page(query);
        }
    }

    record PreviewRemoval(String saleId, int paddle) implements HouseCall<RemovalPreview> {
        @Override
        public CompletableFuture<RemovalPreview> sendWith(AuctionClient client) {
            return client.histories().previewRemoval(saleId, paddle);
        }
    }

    record PreviewUndo(String saleId, String lot, int paddle) implements HouseCall<RemovalPreview> {
        @Override
        public CompletableFuture<RemovalPreview> sendWith(AuctionClient client) {
            return client.histories().previewUndo(saleId, lot, paddle);
        }
    }

    record ReportLate(LateBid bid) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.histories().reportLate(bid);
        }
    }

    record ListItems(ItemQuery query) implements HouseCall<AuctionList> {
        @Override
        public CompletableFuture<AuctionList> sendWith(AuctionClient client) {
            return client.items().list(query);
        }
    }

    record AddItem(NewItem item) implements HouseCall<ItemInfo> {
        @Override
        public CompletableFuture<ItemInfo> sendWith(AuctionClient client) {
            return client.items().add(item);
        }
    }

    record EditItem(String itemId, ItemEdit edit) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.items().edit(itemId, edit);
        }
    }

    record RemoveItem(String itemId) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.items().remove(itemId);
        }
    }

    record ImportItems(List<Item> items) implements HouseCall<ImportResult> {
        @Override
        public CompletableFuture<ImportResult> sendWith(AuctionClient client) {
            return client.items().importAll(items);
        }
    }

    record ReadTitle() implements HouseCall<String> {
        @Override
        public CompletableFuture<String> sendWith(AuctionClient client) {
            return client.title();
        }
    }

    record ReadLedger() implements HouseCall<Ledger> {
        @Override
        public CompletableFuture<Ledger> sendWith(AuctionClient client) {
            return client.ledger();
        }
    }

    record RecordChanges(List<Change> changes, String reason) implements HouseCall<Ledger> {
        @Override
        public CompletableFuture<Ledger> sendWith(AuctionClient client) {
            return client.recordAll(changes, reason);
        }
    }

    record EraseNames() implements HouseCall<Erasure> {
        @Override
        public CompletableFuture<Erasure> sendWith(AuctionClient client) {
            return client.eraseNames();
        }
    }

    record ReadDirectory() implements HouseCall<WebDirectory> {
        @Override
        public CompletableFuture<WebDirectory> sendWith(AuctionClient client) {
            return client.web().directory();
        }
    }

    record ReadCurrentDirectory() implements HouseCall<WebDirectory> {
        @Override
        public CompletableFuture<WebDirectory> sendWith(AuctionClient client) {
            return client.web().currentDirectory();
        }
    }

    record CheckIn(String name, String token, GuestContact contact) implements HouseCall<WebGuest> {
        @Override
        public CompletableFuture<WebGuest> sendWith(AuctionClient client) {
            return client.web().checkIn(name, token, contact);
        }
    }

    record ReadContacts() implements HouseCall<GuestContacts> {
        @Override
        public CompletableFuture<GuestContacts> sendWith(AuctionClient client) {
            return client.web().contacts();
        }
    }

    record SetContacts(Map<Integer, GuestContact> byPaddle) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.web().setContacts(byPaddle);
        }
    }

    record IssueShortCode(int paddle, boolean renew) implements HouseCall<ShortCode> {
        @Override
        public CompletableFuture<ShortCode> sendWith(AuctionClient client) {
            return client.web().shortCode(paddle, renew, new NewTokens());
        }
    }

    record SignInWithCode(int paddle, ShortCode code, String token) implements HouseCall<Optional<WebGuest>> {
        @Override
        public CompletableFuture<Optional<WebGuest>> sendWith(AuctionClient client) {
            return client.web().signIn(paddle, code, token);
        }
    }

    record AddTokens(List<Integer> paddles) implements HouseCall<List<SignIn>> {
        @Override
        public CompletableFuture<List<SignIn>> sendWith(AuctionClient client) {
            return client.web().addTokens(paddles, new NewTokens());
        }
    }

    record Block(int paddle, boolean blocked) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.web().block(paddle, blocked);
        }
    }

    record SignOut(int paddle) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.web().signOut(paddle);
        }
    }

    record AnnounceWebAddress(Uid node, String url) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.web().announce(node, url);
        }
    }

    record SetPictures(String saleOrItemId, Map<String, String> idsByLot) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.web().setPictures(saleOrItemId, idsByLot);
        }
    }

    record ChangeEvent(EventChange change) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.web().changeEvent(change);
        }
    }

    record ReadStatus() implements HouseCall<ClusterStatus> {
        @Override
        public CompletableFuture<ClusterStatus> sendWith(AuctionClient client) {
            return client.status();
        }
    }

    record InjectFault(String node, String fault, long forMs) implements HouseCall<NodeInfo> {
        @Override
        public CompletableFuture<NodeInfo> sendWith(AuctionClient client) {
            return client.fault(node, fault, forMs);
        }
    }

    record Forget(String node) implements HouseCall<NodeInfo> {
        @Override
        public CompletableFuture<NodeInfo> sendWith(AuctionClient client) {
            return client.forget(node);
        }
    }

    record Release(String itemId) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.release(itemId);
        }
    }

    record MoveName(String name) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.moveName(name);
        }
    }

    record FindSurvivors() implements HouseCall<List<SurvivingReplica>> {
        @Override
        public CompletableFuture<List<SurvivingReplica>> sendWith(AuctionClient client) {
            return client.survivingReplicas();
        }
    }

    record Recover(SurvivingReplica replica) implements HouseCall<Void> {
        @Override
        public CompletableFuture<Void> sendWith(AuctionClient client) {
            return client.recover(replica);
        }
    }

    record TakeCensus() implements HouseCall<Census> {
        @Override
        public CompletableFuture<Census> sendWith(AuctionClient client) {
            return client.census();
        }
    }

    record ContinueEvent(Continuation.Request request) implements HouseCall<Continuation> {
        @Override
        public CompletableFuture<Continuation> sendWith(AuctionClient client) {
            return client.continueEvent(request);
        }
    }

    record ReadSnapshot() implements HouseCall<EventSnapshot> {
        @Override
        public CompletableFuture<EventSnapshot> sendWith(AuctionClient client) {
            return client.eventSnapshot();
        }
    }
}
