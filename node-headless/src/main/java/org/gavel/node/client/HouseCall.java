package org.gavel.node.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.history.LateBid;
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
 * documents them. {@link ClientCalls} carries them out.
 *
 * @param <T> the type of the answer
 */
public sealed interface HouseCall<T> {
    record Start(StartRequest request) implements HouseCall<StartResult> {}

    record StartSale(SaleRequest request) implements HouseCall<StartResult> {}

    record Join(String auctionId, AuctionListener listener) implements HouseCall<JoinResult> {}

    record Watch(String auctionId, AuctionListener listener) implements HouseCall<Void> {}

    record Leave(String auctionId) implements HouseCall<LeaveResult> {}

    record ReadQuote(String auctionId) implements HouseCall<Quote> {}

    record ReadSale(String saleId) implements HouseCall<SaleInfo> {}

    record Bid(String auctionId, long amountCents, String note) implements HouseCall<BidResult> {}

    record Say(String saleId, SaleWord word) implements HouseCall<BidResult> {}

    record ReadHistory(HistoryQuery query) implements HouseCall<HistoryPage> {}

    record PreviewRemoval(String saleId, int paddle) implements HouseCall<RemovalPreview> {}

    record PreviewUndo(String saleId, String lot, int paddle) implements HouseCall<RemovalPreview> {}

    record ReportLate(LateBid bid) implements HouseCall<Void> {}

    record ListItems(ItemQuery query) implements HouseCall<AuctionList> {}

    record AddItem(NewItem item) implements HouseCall<ItemInfo> {}

    record EditItem(String itemId, ItemEdit edit) implements HouseCall<Void> {}

    record RemoveItem(String itemId) implements HouseCall<Void> {}

    record ImportItems(List<Item> items) implements HouseCall<ImportResult> {}

    record ReadTitle() implements HouseCall<String> {}

    record ReadLedger() implements HouseCall<Ledger> {}

    record RecordChanges(List<Change> changes, String reason) implements HouseCall<Ledger> {}

    record EraseNames() implements HouseCall<Erasure> {}

    record ReadDirectory() implements HouseCall<WebDirectory> {}

    record ReadCurrentDirectory() implements HouseCall<WebDirectory> {}

    record CheckIn(String name, String token, GuestContact contact) implements HouseCall<WebGuest> {}

    record ReadContacts() implements HouseCall<GuestContacts> {}

    record SetContacts(Map<Integer, GuestContact> byPaddle) implements HouseCall<Void> {}

    record IssueShortCode(int paddle, boolean renew) implements HouseCall<ShortCode> {}

    record SignInWithCode(int paddle, ShortCode code, String token) implements HouseCall<Optional<WebGuest>> {}

    record AddTokens(List<Integer> paddles) implements HouseCall<List<SignIn>> {}

    record Block(int paddle, boolean blocked) implements HouseCall<Void> {}

    record SignOut(int paddle) implements HouseCall<Void> {}

    record AnnounceWebAddress(Uid node, String url) implements HouseCall<Void> {}

    record SetPictures(String saleOrItemId, Map<String, String> idsByLot) implements HouseCall<Void> {}

    record ChangeEvent(EventChange change) implements HouseCall<Void> {}

    record ReadStatus() implements HouseCall<ClusterStatus> {}

    record InjectFault(String node, String fault, long forMs) implements HouseCall<NodeInfo> {}

    record Forget(String node) implements HouseCall<NodeInfo> {}

    record Release(String itemId) implements HouseCall<Void> {}

    record MoveName(String name) implements HouseCall<Void> {}

    record FindSurvivors() implements HouseCall<List<SurvivingReplica>> {}

    record Recover(SurvivingReplica replica) implements HouseCall<Void> {}

    record TakeCensus() implements HouseCall<Census> {}

    record ContinueEvent(Continuation.Request request) implements HouseCall<Continuation> {}

    record ReadSnapshot() implements HouseCall<EventSnapshot> {}
}
