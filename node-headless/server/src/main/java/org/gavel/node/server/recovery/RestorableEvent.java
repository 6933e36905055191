package org.gavel.node.server.recovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.gavel.node.server.auction.GroupMembers;
import org.gavel.node.server.context.StoredAuctions;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.node.server.state.RestoredRing;
import org.gavel.node.server.state.RingHistory;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.Assignment;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.auction.sale.SaleSnapshot;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.ViewPayload;
import org.gavel.protocol.replication.InitialLog;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.MalformedException;

/**
 * The checked state of an event, from which one node can continue it (protocol.md section 8). That node finds on its
 * disk what it would have stored as the ring's only member and the only replica of every sale, so a restore needs no
 * protocol of its own.
 */
public final class RestorableEvent {
    /** A sale that has begun and is not over, or a running single auction. */
    public record OpenSale(String id, String title, boolean isSale, boolean paused) {}

    private final EventSnapshot snapshot;

    /** The logs from which the states were taken, by group. A backup has none. */
    private final Map<Long, EventCopy.Log> sources;

    private final RingState saved = new RingState();
    private final Map<String, BidHistory> histories = new HashMap<>();
    private final Map<String, EventSnapshot.Auction> auctions = new HashMap<>();
    private final Map<String, AuctionSnapshot> states = new LinkedHashMap<>();

    /** Checks that every state can be read, and that each unfinished auction has one. */
    public RestorableEvent(EventSnapshot snapshot) throws MalformedException {
        this(snapshot, Map.of());
    }

    RestorableEvent(EventSnapshot snapshot, Map<Long, EventCopy.Log> sources) throws MalformedException {
        this.sources = sources;
        this.snapshot = snapshot;
        saved.restore(snapshot.ring());
        for (DirectoryEntry entry : saved.directory().auctionsRunning()) {
            EventSnapshot.Auction auction = snapshot.auctions().stream()
                    .filter(one -> one.group() == entry.assignment().group())
                    .findFirst()
                    .orElseThrow(() -> new MalformedException("the state of " + entry.auctionId() + " is missing"));
            AuctionMachine machine = new AuctionMachine();
            machine.restore(auction.state());
            states.put(entry.auctionId(), machine.state().snapshot());
            histories.put(entry.auctionId(), machine.state().history());
            auctions.put(entry.auctionId(), auction);
        }
    }

    public EventSnapshot snapshot() {
        return snapshot;
    }

    /** Returns the state that {@link #write} would store for an unfinished auction. */
    byte[] storedStateOf(String id) {
        return auctions.get(id).state();
    }

    /** Returns an empty history for an auction that the event does not know. */
    BidHistory historyOf(String id) throws MalformedException {
        Optional<DirectoryEntry> over =
                saved.directory().auction(id).filter(entry -> entry.stage().isOver());
        return over.isPresent()
                ? saved.directory().histories().of(over.get())
                : histories.getOrDefault(id, new BidHistory());
    }

    public List<OpenSale> openSales() {
        List<OpenSale> open = new ArrayList<>();
        states.forEach((id, state) -> {
            SaleSnapshot sale = state.sale();
            if (state.phase() == AuctionPhase.RUNNING && state.terms() != null && (sale == null || sale.begun())) {
                long pausedAtMs = sale == null ? state.pausedAtMs() : sale.pausedAtMs();
                open.add(new OpenSale(id, state.terms().item().title(), sale != null, pausedAtMs >= 0));
            }
        });
        return open;
    }

    /** Makes {@link #write} put the open sales and single auctions into a break that began at the backup. */
    public void pauseSales() {
        for (OpenSale open : openSales()) {
            if (open.isSale()) {
                applyAsOrganiser(open.id(), SaleWord.pause());
            } else {
                change(open.id(), AuctionState::beginBreak);
            }
        }
    }

    private void applyAsOrganiser(String id, SaleWord command) {
        change(
                id,
                (state, timeMs) ->
                        state.apply(timeMs, new CommandId(state.terms().seller(), 0, 0), command.toBytes()));
    }

    /** Changes an auction's state at the auction time of the backup. */
    private void change(String id, ObjLongConsumer<AuctionState> action) {
        EventSnapshot.Auction auction = auctions.get(id);
        AuctionState state = new AuctionState();
        state.restore(states.get(id));
        action.accept(state, auction.timeMs());
        AuctionSnapshot changed = state.snapshot();
        states.put(id, changed);
        AuctionMachine machine = new AuctionMachine();
        machine.state().restore(changed, histories.get(id)); // The command has no place in the log, and so no line.
        auctions.put(
                id, new EventSnapshot.Auction(auction.group(), auction.index(), auction.timeMs(), machine.snapshot()));
    }

    /** Makes {@link #write} count the paddles up to this one as given out. */
    public void skipPaddlesTo(int paddle) {
        saved.event().paddles().skipTo(paddle);
    }

    /** Returns true if this is a later state of the same event, which has lost nothing since. In doubt it is false. */
    public boolean continues(RestorableEvent earlier) throws MalformedException {
        if (!RingHistory.continues(saved, earlier.saved)) {
            return false;
        }
        for (DirectoryEntry entry : earlier.saved.directory().auctions()) {
            String id = entry.auctionId();
            boolean isBehind = auctions.containsKey(id)
                    && earlier.auctions.containsKey(id)
                    && auctions.get(id).index() < earlier.auctions.get(id).index();
            Optional<AuctionSnapshot> before = earlier.stateOf(id);
            if (isBehind
                    || before.isPresent()
                            && stateOf(id)
                                    .filter(now -> hasBidsOf(now, before.get()))
                                    .isEmpty()) {
                return false;
            }
        }
        return true;
    }

    RingState ring() {
        return saved;
    }

    /** Returns the last bid of an unfinished auction, if its log has shown one that still stands. */
    Optional<ReportedOutcome> lastBid(DirectoryEntry auction) {
        return Optional.ofNullable(sources.get(auction.assignment().group()))
                .map(EventCopy.Log::lastBid)
                .filter(json -> !json.isEmpty())
                .map(ReportedOutcome::of)
                .filter(bid -> !histories
                        .getOrDefault(auction.auctionId(), new BidHistory())
                        .hasStruck(bid.lot(), SurvivingReplica.centsOf(bid)));
    }

    Optional<AuctionSnapshot> stateOf(String id) throws MalformedException {
        String record =
                saved.directory().auction(id).map(DirectoryEntry::record).orElse("");
        return record.isEmpty()
                ? Optional.ofNullable(states.get(id))
                : Optional.of(AuctionSnapshot.fromBytes(record.getBytes(StandardCharsets.UTF_8)));
    }

    /** A sale that was recovered from an outdated replica may have a longer log by now, and still lack bids. */
    private static boolean hasBidsOf(AuctionSnapshot later, AuctionSnapshot earlier) {
        Map<Uid, Long> bids = new HashMap<>();
        later.participants().forEach(bidder -> bids.put(bidder.uid(), bidder.bids()));
        Map<String, LotState> lots = new HashMap<>();
        lotsOf(later).forEach(lot -> lots.put(lot.lot().number(), lot));
        return earlier.participants().stream().allMatch(bidder -> bids.getOrDefault(bidder.uid(), 0L) >= bidder.bids())
                && lotsOf(earlier).stream()
                        .allMatch(lot -> hasBidsOf(lots.get(lot.lot().number()), lot));
    }

    private static boolean hasBidsOf(LotState later, LotState earlier) {
        if (later == null
                || !Set.copyOf(later.purchases().orders())
                        .containsAll(earlier.purchases().orders())) {
            return false;
        }
        long priceCents = later.standing().priceCents();
        boolean hasMaximum =
                later.phase().isOver() || Math.max(priceCents, later.maximumCents()) >= earlier.maximumCents();
        return hasMaximum
                && (earlier.standing().bids() == 0
                        || priceCents >= earlier.standing().priceCents());
    }

    static List<LotState> lotsOf(AuctionSnapshot state) {
        return state.sale() == null ? List.of() : state.sale().lots();
    }

    /** Returns the title in the ledger, or an empty string. */
    public String title() {
        return saved.event().ledger().title();
    }

    /** Returns the guests, the pictures' IDs and the settings. */
    public WebDirectory directory() {
        WebDirectory directory = WebDirectory.EMPTY;
        DirectoryPage page;
        do {
            page = saved.event().webPage(directory.position());
            directory = directory.with(page);
        } while (page.more());
        return directory;
    }

    /**
     * Writes the event as a new ring, into the empty store of a node that has not started yet.
     *
     * @param node that node, with the address that it will probably have
     * @param onStored runs once everything is durable
     */
    public void write(Store store, NodeRef node, LongSupplier random, Runnable onStored) {
        LongSupplier ids = () -> random.getAsLong() | 1;
        ViewId view = new ViewId(ids.getAsLong(), InitialLog.EPOCH, 1);
        write(store, node, view, new EventProfile(saved.event().profile().fields(), List.of()), ids, onStored);
    }

    /**
     * Writes the event as a new generation of its ring, which supersedes all logs that the event had.
     *
     * @param highestEpoch the highest epoch that any of the event's nodes has seen
     */
    void writeGeneration(Store store, NodeRef node, EventProfile profile, long highestEpoch, LongSupplier random) {
        LongSupplier ids = () -> random.getAsLong() | 1;
        ViewId before = saved.view().id();
        long logged = sources.values().stream()
                .mapToLong(log -> log.end().epoch())
                .max()
                .orElse(0);
        ViewId view = new ViewId(
                before.isNone() ? ids.getAsLong() : before.foundation(),
                EpochGeneration.above(Math.max(highestEpoch, logged), random.getAsLong()),
                before.number() + 1);
        write(store, node, view, profile, ids, () -> {});
    }

    private void write(
            Store store, NodeRef node, ViewId id, EventProfile profile, LongSupplier ids, Runnable onStored) {
        Member member = new Member(node, ids.getAsLong());
        RingView view = new RingView(id, List.of(member), node.uid());
        RingState ring = RestoredRing.of(saved, view, profile, auction -> new Acceptor(node, ids.getAsLong()));
        StoredAuctions served = new StoredAuctions(store);
        ring.directory().auctionsRunning().forEach(auction -> writeAuction(store, served, view, auction));
        beginLog(Links.RING_GROUP, 0, id, member.acceptor())
                .write(store, Links.RING_GROUP, member.acceptor(), ViewPayload.write(view), 0, ring.snapshot());
        PersistentState facts = new PersistentState(store);
        facts.hasMoved(node.address()); // This records the address, so that the node notices if it gets another.
        facts.enterRing(id.foundation(), member.logId());
        store.storePromise(Links.RING_GROUP, id.epoch(), member.logId(), onStored);
    }

    private InitialLog beginLog(long savedGroup, long index, ViewId view, Acceptor acceptor) {
        return sources.containsKey(savedGroup)
                ? InitialLog.after(sources.get(savedGroup).end(), view.epoch())
                : InitialLog.ofNewGroup(index, view.epoch(), acceptor.logId());
    }

    private void writeAuction(Store store, StoredAuctions served, RingView view, DirectoryEntry entry) {
        SaleSnapshot sale = states.get(entry.auctionId()).sale();
        if (sale != null && sale.deskClosed()) {
            applyAsOrganiser(entry.auctionId(), SaleWord.openDesk());
        }
        EventSnapshot.Auction auction = auctions.get(entry.auctionId());
        Assignment terms = entry.assignment();
        Acceptor acceptor = entry.group().acceptors().get(0);
        List<NodeRef> members = entry.group().members();
        long epoch = view.id().epoch();
        beginLog(auction.group(), auction.index(), view.id(), acceptor)
                .write(
                        store,
                        terms.group(),
                        acceptor,
                        GroupMembers.payload(members),
                        auction.timeMs(),
                        auction.state());
        served.enter(
                view.id().foundation(),
                terms.group(),
                acceptor.logId(),
                entry.toAssign(view.id(), epoch, members, List.of(acceptor)));
        served.storeTime(terms.group(), acceptor.logId(), epoch, auction.timeMs(), () -> {});
    }
}
