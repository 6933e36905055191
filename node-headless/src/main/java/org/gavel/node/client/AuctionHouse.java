package org.gavel.node.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleWord;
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
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;

/**
 * The auction house as a program with threads sees it: every method may be called from any thread, any number may be under way, futures
 * complete on the client's own thread (a callback must not block it). Failures are
 * {@link org.gavel.protocol.client.ClientException}s. The words are those of {@link org.gavel.protocol.client.AuctionClient}.
 */
public interface AuctionHouse extends AutoCloseable {
    CompletableFuture<AuctionList> list();

    /** Returns a page of the available items that match, and every running auction. */
    default CompletableFuture<AuctionList> list(ItemQuery query) {
        return query.equals(ItemQuery.ALL)
                ? list()
                : CompletableFuture.failedFuture(new RefusedException("this client does not support searching"));
    }

    /** Adds an item to the catalogue, exactly once, and returns it with its ID. */
    default CompletableFuture<ItemInfo> addItem(NewItem item) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support the catalogue"));
    }

    /** Changes an available item. Where a cluster has operators, other users may change only their own items. */
    default CompletableFuture<Void> editItem(String itemId, ItemEdit edit) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support the catalogue"));
    }

    /** Withdraws an available item, under the same conditions as {@link #editItem}. */
    default CompletableFuture<Void> removeItem(String itemId) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support the catalogue"));
    }

    /** Adds the items whose IDs are new. If any item is invalid, or they do not all fit, none is added. */
    default CompletableFuture<ImportResult> importItems(List<Item> items) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support the catalogue"));
    }

    CompletableFuture<ClusterStatus> status();

    /** Returns the ID under which this client bids, or {@link Uid#NOBODY} if it does not say. */
    default Uid bidderId() {
        return Uid.NOBODY;
    }

    CompletableFuture<StartResult> start(StartRequest request);

    CompletableFuture<JoinResult> join(String auctionId, AuctionListener listener);

    /** Hears an auction without taking part. */
    void watch(String auctionId, AuctionListener listener);

    /** How an auction stands for this bidder; a house that does not tell says {@link Quote#UNKNOWN}. */
    default CompletableFuture<Quote> quote(String auctionId) {
        return CompletableFuture.completedFuture(Quote.UNKNOWN);
    }

    /** @param note or null */
    CompletableFuture<BidResult> bid(String auctionId, long amountCents, String note);

    /**
     * Sets, raises or lowers the amount up to which an auction of one item bids for this bidder. {@link #quote} shows it
     * afterwards. For a lot, {@link #say} takes {@link SaleWord#maximum}.
     */
    default CompletableFuture<BidResult> bidMaximum(String auctionId, long maximumCents) {
        return say(auctionId, SaleWord.maximum("", maximumCents, 0));
    }

    /**
     * Buys the item of an auction at once. For a lot, {@link #say} takes {@link SaleWord#buyNow}.
     *
     * @param priceCents the price that the buyer saw, from {@link Quote#buyNowCents}
     */
    default CompletableFuture<BidResult> buyNow(String auctionId, long priceCents) {
        return say(auctionId, SaleWord.buyNow("", priceCents, 0));
    }

    /** Starts a sale of many lots; {@link #say} brings its list and begins it. */
    default CompletableFuture<StartResult> startSale(SaleRequest request) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support sales of many lots"));
    }

    /** How a sale of many lots stands, or what became of it. */
    default CompletableFuture<SaleInfo> sale(String saleId) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support sales of many lots"));
    }

    /** A bid for a lot of a sale, or a clerk's word. */
    default CompletableFuture<BidResult> say(String saleId, SaleWord word) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support sales of many lots"));
    }

    /** Returns the ledger's title, or an empty string. Unlike {@link #ledger}, it need not follow the sales. */
    default CompletableFuture<String> title() {
        return ledger().thenApply(Ledger::title);
    }

    /** Returns who owes what, for all sales and single auctions. One running node is enough. */
    default CompletableFuture<Ledger> ledger() {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support the ledger"));
    }

    /**
     * Appends an entry to the ledger, exactly once, and returns the ledger that contains it.
     *
     * @param change a change from {@link Ledger#changes}
     * @param reason why the entry is made; may be null or empty
     */
    default CompletableFuture<Ledger> record(Change change, String reason) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support the ledger"));
    }

    /** Appends several entries in order. If one fails, those before it stay and the rest are not sent. */
    default CompletableFuture<Ledger> recordAll(List<Change> changes, String reason) {
        CompletableFuture<Ledger> last = changes.isEmpty() ? ledger() : CompletableFuture.completedFuture(null);
        for (Change change : changes) {
            last = last.thenCompose(previous -> record(change, reason));
        }
        return last;
    }

    /** Corrects who bought a lot or for how much, also after the sale. A null paddle or price is kept as it is. */
    default CompletableFuture<Ledger> correct(
            String saleId, String lot, Integer paddle, Long priceCents, String reason) {
        return recordPrepared(ledger -> ledger.changes().correct(saleId, lot, paddle, null, priceCents), reason);
    }

    /** Takes a sold lot off its buyer's bill. */
    default CompletableFuture<Ledger> voidSale(String saleId, String lot, String reason) {
        return recordPrepared(ledger -> ledger.changes().voidSale(saleId, lot), reason);
    }

    /**
     * Records that a guest has paid whatever is due.
     *
     * @param guest a paddle, a name or both, as for {@link Ledger#find}
     */
    default CompletableFuture<Ledger> checkout(String guest, PaymentMethod method) {
        return recordPrepared(ledger -> ledger.changes().pay(ledger.guest(guest), method), "");
    }

    /**
     * Puts one guest's purchases and payments on another's bill. Both paddles keep working, and reversing the entry
     * separates them again. Each guest is given as for {@link Ledger#find}.
     */
    default CompletableFuture<Ledger> mergeBills(String from, String into) {
        return recordPrepared(ledger -> ledger.changes().merge(ledger.guest(from), ledger.guest(into)), "");
    }

    /** Removes a sale from phones, the projector and the bills, and ends it. It can be repeated after a failure. */
    default CompletableFuture<Ledger> cancelSale(String saleId, String reason) {
        return SaleCancellation.run(this, saleId, reason);
    }

    /**
     * Replaces the names of all guests and bidders with pseudonyms on every node, which cannot be undone. It is refused
     * while an auction runs, and needs an operator if the cluster has any.
     */
    default CompletableFuture<Erasure> eraseNames() {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support erasing names"));
    }

    /** Returns the guests, web addresses and picture IDs as any node knows them. It is cheap while nothing changes. */
    default CompletableFuture<WebDirectory> webDirectory() {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Returns the manager's web directory, which has the latest changes, such as a check-in at another web node. */
    default CompletableFuture<WebDirectory> currentWebDirectory() {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Gives a new guest the next paddle, or returns the guest who already has this token. */
    default CompletableFuture<WebGuest> checkIn(String name, String token) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Checks a guest in like {@link #checkIn(String, String)}, and keeps the contact details for the staff. */
    default CompletableFuture<WebGuest> checkIn(String name, String token, GuestContact contact) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Closes or reopens check-in. Guests who have a paddle can still sign in. It needs a clerk. */
    default CompletableFuture<Void> setCheckInClosed(boolean closed) {
        return changeEvent(EventChange.SetField.checkInClosed(closed));
    }

    /**
     * Returns the guests' phone numbers and e-mail addresses. It needs a clerk, and one running node is enough. They
     * stay the same while {@link WebDirectory#position} does.
     */
    default CompletableFuture<GuestContacts> contacts() {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Returns {@link #contacts}, or none if this client may not see them. */
    default CompletableFuture<GuestContacts> visibleContacts() {
        return contacts().exceptionallyCompose(failure -> failure instanceof RefusedException || failure.getCause() instanceof RefusedException
                ? CompletableFuture.completedFuture(GuestContacts.NONE) : CompletableFuture.failedFuture(failure));
    }

    /** Replaces the contact details of these paddles; {@link GuestContact#NONE} removes them. It needs a clerk. */
    default CompletableFuture<Void> setContacts(Map<Integer, GuestContact> byPaddle) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Returns the code that signs a paddle in when it is typed, and makes one if there is none. It needs a clerk. */
    default CompletableFuture<ShortCode> shortCode(int paddle) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Replaces a paddle's short code. Phones that are signed in stay so. It needs a clerk. */
    default CompletableFuture<ShortCode> renewShortCode(int paddle) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Makes this token sign the paddle in, and returns its guest, or nothing if the short code is wrong. */
    default CompletableFuture<Optional<WebGuest>> signIn(int paddle, ShortCode code, String token) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Publishes the address at which a node serves phones, until it announces another or leaves the ring. */
    default CompletableFuture<Void> announceWebAddress(Uid node, String url) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Adds a sign-in token for each paddle that stands for one bill. Earlier tokens stay valid. It needs a clerk. */
    default CompletableFuture<List<SignIn>> addTokens(List<Integer> paddles) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Bars the holder of a paddle from bidding by phone, or lifts the bar. It needs a clerk. */
    default CompletableFuture<Void> block(int paddle, boolean blocked) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Revokes the tokens and the short code of a paddle, on phones and on printed cards. It needs a clerk. */
    default CompletableFuture<Void> signOut(int paddle) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Sets the picture IDs of these lots; an empty ID removes a picture. It needs a clerk or the seller. */
    default CompletableFuture<Void> setPictures(String saleOrItemId, Map<String, String> idsByLot) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support phones"));
    }

    /** Changes the profile of a hosted event, which {@link WebDirectory#event} shows. It needs a clerk. */
    default CompletableFuture<Void> changeEvent(EventChange change) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support events"));
    }

    private CompletableFuture<Ledger> recordPrepared(Function<Ledger, Change> prepare, String reason) {
        return ledger().thenCompose(ledger -> {
            try {
                return record(prepare.apply(ledger), reason);
            } catch (LedgerException e) {
                return CompletableFuture.failedFuture(new RefusedException(e.getMessage()));
            }
        });
    }

    CompletableFuture<LeaveResult> leave(String auctionId);

    /** @param fault kill, pause or isolate; {@code forMs} 0 for kill */
    CompletableFuture<NodeInfo> fault(String node, String fault, long forMs);

    CompletableFuture<NodeInfo> forget(String node);

    CompletableFuture<Void> release(String itemId);

    /** Returns the best reachable replica of each auction or sale that has no quorum. */
    default CompletableFuture<List<SurvivingReplica>> survivingReplicas() {
        return CompletableFuture.completedFuture(List.of());
    }

    /** Asks every node of a hosted event about its own copy. */
    default CompletableFuture<Census> census() {
        return status().thenApply(Census::of);
    }

    /** Asks what a hosted event would keep if it continued with these nodes alone, or has it do so. */
    default CompletableFuture<Continuation> continueEvent(Continuation.Request request) {
        return CompletableFuture.failedFuture(new RefusedException("this cluster is not a hosted event"));
    }

    /** Reads the state of a hosted event that has its quorums. */
    default CompletableFuture<EventSnapshot> eventSnapshot() {
        return CompletableFuture.failedFuture(new RefusedException("this cluster is not a hosted event"));
    }

    /** Returns the reader of the histories of all auctions. */
    default AuctionHistories histories() {
        return new ConfinedHistories(null);
    }

    /** Continues an auction from this replica alone. Whatever only other replicas have is lost. */
    default CompletableFuture<Void> recover(SurvivingReplica replica) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support recovery"));
    }

    /** In a closed cluster: this name is of whoever was last refused it. */
    default CompletableFuture<Void> moveName(String name) {
        return CompletableFuture.failedFuture(new RefusedException("this client does not support moving names"));
    }

    /** Ends the client's thread; whatever is under way fails. */
    @Override
    void close();
}
