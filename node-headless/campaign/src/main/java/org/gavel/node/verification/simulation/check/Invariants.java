package org.gavel.node.verification.simulation.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.context.StoredAuctions;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.StoredLogs;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.replication.SnapshotImage;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.LogEntry;

/**
 * All that must always be true of a world (protocol.md section 13), checked after every step by looking at the nodes that ran in it: attach it before anything
 * happens. A violation is thrown out of the world's {@code step} or {@code run}.
 */
public final class Invariants {
    /** How far a node's copy of a group was compared. */
    private static final class Tail {
        private ReplicatedGroup group;
        private GroupKey key;
        private long checked;
        private CommittedLog log;
        private long servingEpoch;
        private ReplicatedGroup stored;
    }

    private static final class Watched {
        private boolean ended;
        private final Tail ring = new Tail();
        private final Map<Long, Tail> auctions = new LinkedHashMap<>();
    }

    private final World world;
    private final Map<SimulatedNode, Watched> watched = new IdentityHashMap<>();
    private final Map<GroupKey, CommittedLog> logs = new LinkedHashMap<>();
    private final Map<GroupKey, String> auctionIds = new HashMap<>();
    private final Map<String, AuctionRecord> auctions = new LinkedHashMap<>();
    private final Map<String, String> soldIn = new HashMap<>();
    private final Map<String, Integer> ringCommands = new TreeMap<>();
    private final LeaderCheck leaders = new LeaderCheck();
    private final Histories histories;
    private final Map<CommittedLog, AuctionRecord> records = new IdentityHashMap<>();
    private final LimitCheck limits;
    private final PausedLogCheck pausedLogs;
    private final MulticastCheck multicasts;
    private final LapseCheck lapses = new LapseCheck();
    private final Map<Long, CrossLogCheck> betweenLogs = new HashMap<>();
    /** Who has begun a copy in this step; one that is found on a disk is not begun. */
    private final Set<Map.Entry<Uid, Long>> assigned = new HashSet<>();
    private final ElectionCost electionCost = new ElectionCost();
    private final SaleReplicaCheck sales = new SaleReplicaCheck(auctions::get, this::complain);
    private final LotTimeCheck saleTime;
    private final List<Consumer<String>> onAuctionOver = new ArrayList<>();
    private Violation pending;
    private boolean suspended;

    public Invariants(World world) {
        this.world = world;
        histories = new Histories(world, this::beginHistory);
        limits = new LimitCheck(world);
        pausedLogs = new PausedLogCheck(world);
        multicasts = new MulticastCheck(world::nowMs, this::complain);
        world.onStart(multicasts::watch);
        world.afterStepOfNode(this::look);
        world.network().afterStep(this::afterStep);
        world.observe(new ClientStreams(auctions::get, this::complain));
        world.observe(new GuestCheck(auctions::get, this::complain));
        world.traces(electionCost::traced);
        world.traces(event -> {
            if (event.is(TraceKind.ASSIGNED)) {
                assigned.add(Map.entry(event.node(), event.group()));
            }
        });
        DurabilityCheck stored = new DurabilityCheck(auctions::get, this::complain);
        world.onStart(stored::watch);
        world.observe(stored);
        world.observe(sales);
        saleTime = new LotTimeCheck(world);
    }

    /** Stops checking, because the world has two histories that these invariants cannot tell apart. */
    public void suspend() {
        suspended = true;
    }

    /** Notes that a node's disk has gone back in time, so that it may create a replica, or lead an epoch, once more. */
    public void onRolledBack(Uid node) {
        betweenLogs.values().forEach(check -> check.forgetReplicasOf(node));
        if (world.mayHaveTwoHistories()) {
            leaders.clear();
        }
    }

    /** Returns the committed entry with this index in the history that a node's replica of an auction follows. */
    public Optional<LogEntry> committedAt(SimulatedNode node, String auctionId, long index) {
        return node.inside().auction(auctionId).map(replica -> watched.get(node).auctions.get(replica.number()).log.at(index)).map(Committed::entry);
    }

    /** Told the id of each auction whose end was committed, in the step of the commit. */
    public void onAuctionOver(Consumer<String> listener) {
        onAuctionOver.add(listener);
    }

    /** Whether anything disturbs the network or a node from now on: elections that fall into it cost more. */
    public void disturbed(boolean now) {
        electionCost.disturbed(now);
    }

    /** Commands that rings have accepted, by their word. */
    public Map<String, Integer> ringCommands() {
        return ringCommands;
    }

    /** Undisturbed elections whose messages were counted. */
    public int electionsMeasured() {
        return electionCost.measured();
    }

    /** Deliveries of verdicts that the members shared at the end, see {@link #judgeMulticasts}. */
    public long multicastsAgreed() {
        return multicasts.agreed();
    }

    /**
     * Whether members agree on the verdicts that were multicast: at the end of a run, when nothing has been disturbed for {@link MulticastCheck#UNDER_WAY_MS} at least.
     *
     * @throws Violation if one correct member delivered what another one did not
     */
    public void judgeMulticasts() {
        multicasts.judge();
        throwPending();
    }

    /** True once the auction's end was committed by its group. */
    public boolean isOver(String auctionId) {
        AuctionRecord auction = auctions.get(auctionId);
        return auction != null && auction.model().isOver();
    }

    /** Tells, for each sale, which of its lots the ledger has changed. */
    public void forAmendedLots(BiConsumer<String, List<String>> consumer) {
        auctions.keySet().forEach(saleId -> consumer.accept(saleId, sales.amendedLots(saleId)));
    }

    /**
     * Whether the machines that are there know what became of every lot: to be asked once all is quiet, and every end settled.
     *
     * @return how many sales are over and kept
     * @throws Violation if a node knows it otherwise
     */
    public int judgeSales() {
        Set<String> kept = new HashSet<>();
        for (SimulatedNode node : world.livingNodes()) {
            if (node.inside().ringState() != null) {
                node.inside().ringState().directory().auctions().stream().filter(auction -> sales.isKept(node, auction)).forEach(auction -> kept.add(auction.auctionId()));
            }
        }
        return kept.size();
    }

    /** Entries ever committed in the auction. */
    public long committed(String auctionId) {
        AuctionRecord auction = auctions.get(auctionId);
        return auction == null ? 0 : auction.log().lastIndex();
    }

    /**
     * Lets a new client read the history of each auction that is finished or takes bids, and returns how many it has compared.
     *
     * @param isSound says which nodes the client can rely on
     */
    public long judgeHistories(Predicate<SimulatedNode> isSound) {
        List<SimulatedNode> sound = world.livingNodes().stream().filter(isSound).toList();
        SimulatedNode manager = sound.stream().filter(node -> node.inside().isManager() && !node.inside().isRingPaused()).findFirst().orElse(null);
        if (suspended || manager == null) {
            return 0;
        }
        SimulatedClient reader = world.newClientOn("history-reader", manager.machine());
        HistoryCheck check = new HistoryCheck(world, reader);
        long compared = 0;
        for (DirectoryEntry entry : manager.inside().ringState().directory().auctions()) {
            String id = entry.auctionId();
            boolean takesBids = sound.stream().flatMap(node -> node.inside().auction(id).stream()).anyMatch(group -> group.isAuctioneer() && !group.isPaused());
            if (auctions.containsKey(id) && (entry.stage() == AuctionStage.FINISHED || entry.stage() == AuctionStage.RUNNING && takesBids)) {
                compared += check.judge(id, () -> auctions.get(id)) ? 1 : 0;
            }
        }
        reader.host().crash();
        return compared;
    }

    private void complain(Violation violation) {
        pending = pending == null ? violation : pending;
    }

    private void throwPending() {
        if (pending != null) {
            throw pending;
        }
    }

    private void afterStep() {
        if (!suspended) {
            throwPending();
        }
        limits.look();
        pausedLogs.look();
    }

    private void look(SimulatedNode node) {
        if (suspended) {
            return;
        }
        NodeInspection inside = node.inside();
        Watched known = watched.get(node);
        if (known == null) {
            known = new Watched();
            watched.put(node, known);
        }
        ReplicatedGroup ring = inside.ringGroup();
        if (ring != null) {
            compare(node, known.ring, ring, null);
        }
        List<AuctionGroup> served = inside.auctions();
        for (Iterator<Map.Entry<Long, Tail>> tails = known.auctions.entrySet().iterator(); tails.hasNext();) {
            Map.Entry<Long, Tail> tail = tails.next();
            if (served.stream().noneMatch(replica -> replica.number() == tail.getKey())) {
                compareLast(node, tail.getValue());
                tails.remove();
            }
        }
        for (AuctionGroup replica : served) {
            look(node, known.auctions.computeIfAbsent(replica.number(), number -> new Tail()), replica);
        }
        assigned.removeIf(made -> made.getKey().equals(node.uid()));
        if (node.hasAskedForRestart() && !known.ended) {
            known.ended = true;
            lookForContinuation(node);
        }
    }

    /** A node that has written a continuation has a new log of the ring, in which it is the only voter. */
    private void lookForContinuation(SimulatedNode node) {
        Store disk = node.host().diskContents();
        new PersistentState(disk).ring().filter(ring -> node.inside().ringGroup() == null || ring.logId() != node.inside().ringGroup().logId())
            .filter(ring -> beginsWithOneVoter(disk)).ifPresent(ring -> {
            new StoredAuctions(disk).load().forEach(sale -> auctionIds.put(new GroupKey(ring.foundation(), sale.number()), sale.terms().auctionId()));
            between(GroupKey.ring(ring.foundation())).onRingCommand(new DirectoryCommand.Unite(), "");
            for (long group : node.host().storedGroups()) {
                SnapshotImage start = StoredLogs.replay(new Store.KeptLog(group, disk.recover(group).orElseThrow()), (entry, outcome) -> { });
                histories.onContinued(new GroupKey(ring.foundation(), group), start);
            }
        });
    }

    /** A node that restarts without starting over may have the log of a join or a ring that it has given up. */
    private static boolean beginsWithOneVoter(Store disk) {
        return disk.recover(Links.RING_GROUP)
            .map(log -> StoredLogs.replay(new Store.KeptLog(Links.RING_GROUP, log), (entry, outcome) -> { }))
            .filter(start -> start.configuration().acceptors().size() == 1)
            .isPresent();
    }

    private void look(SimulatedNode node, Tail tail, AuctionGroup replica) {
        compare(node, tail, replica.group(), replica);
        if (!assigned.isEmpty() && assigned.contains(Map.entry(node.uid(), replica.number()))) {
            between(tail.key).copyMade(replica.auctionId(), node.self(), replica.logId());
        }
        if (tail.stored != replica.group() && node.host().storedGroups().contains(replica.number())) {
            tail.stored = replica.group();
            between(tail.key).copyStored(replica.logId(), node.uid());
        }
    }

    /** What a node learnt to be committed in the very step in which it left the group, and may have told its clients. */
    private void compareLast(SimulatedNode node, Tail tail) {
        if (tail.group != null && tail.group.committedIndex() > tail.checked) {
            compareEntries(node, tail);
        }
    }

    private void compareEntries(SimulatedNode node, Tail tail) {
        ReplicatedGroup group = tail.group;
        if (!histories.areSeveral()) {
            tail.log.compare(node.toString(), group, tail.checked);
            return;
        }
        for (long index = Math.max(tail.checked + 1, group.firstIndex()); index <= group.committedIndex(); index++) {
            tail.log = histories.find(tail.key, tail.log, group.entry(index));
            tail.log.compare(node.toString(), group.entry(index), group.outcome(index));
        }
    }

    private void compare(SimulatedNode node, Tail tail, ReplicatedGroup group, AuctionGroup auction) {
        if (tail.group != group) {
            compareLast(node, tail);
            tail.group = group;
            tail.checked = 0;
            tail.servingEpoch = 0;
            tail.key = auction == null ? GroupKey.ring(node.inside().foundation()) : new GroupKey(node.inside().auctionFoundation(), auction.number());
            if (auction != null) {
                name(tail.key, auction.auctionId());
            }
            tail.log = log(tail.key);
        }
        if (group.committedIndex() > tail.checked) {
            compareEntries(node, tail);
            tail.checked = group.committedIndex();
            // A snapshot alone does not show which of several histories it belongs to.
            if (auction != null && (!histories.areSeveral() || tail.checked >= group.firstIndex())) {
                auctions.put(auction.auctionId(), records.get(tail.log));
                sales.look(node, auction, tail.checked);
            }
        }
        if (group.isServing() && group.epoch() != tail.servingEpoch) {
            tail.servingEpoch = group.epoch();
            if (leaders.serves(tail.key, tail.log, group.epoch(), node)) {
                tail.log.compareNewLeader(node.toString(), group, group.epoch());
            }
        }
    }

    private void name(GroupKey key, String auctionId) {
        if (histories.areSeveral()) {
            auctionIds.put(key, auctionId); // Each history numbers its auctions by itself.
            return;
        }
        String before = auctionIds.putIfAbsent(key, auctionId);
        AuctionRecord other = auctions.get(auctionId);
        if (before != null && !before.equals(auctionId) || other != null && !other.key().equals(key)) {
            throw new Violation(InvariantNames.SOLD_ONCE, "auction " + auctionId + " is served by " + key + " of cluster instance " + Long.toHexString(key.foundation())
                + ", and " + (before == null || before.equals(auctionId) ? "it has another group" : before + " is served by it too"));
        }
    }

    private CrossLogCheck between(GroupKey key) {
        return betweenLogs.computeIfAbsent(key.foundation(), foundation -> new CrossLogCheck());
    }

    private CommittedLog log(GroupKey key) {
        CommittedLog log = logs.get(key);
        if (log == null) {
            if (key.isRing()) {
                log = new CommittedLog(key, new CatalogueModel(key, soldIn, ringCommands, lapses, between(key)::onRingCommand)::apply);
            } else {
                AuctionModel model = new AuctionModel(key);
                String auctionId = auctionIds.get(key);
                log = new CommittedLog(key, entry -> apply(key, auctionId, model, entry));
                records.put(log, new AuctionRecord(auctionId, key, log, model));
                auctions.put(auctionId, records.get(log));
            }
            logs.put(key, log);
            histories.add(key, log);
        }
        return log;
    }

    private CommittedLog beginHistory(GroupKey key, List<Committed> earlier, long base, long baseChecksum) {
        if (key.isRing()) {
            CatalogueModel model = new CatalogueModel(key, new HashMap<>(), new HashMap<>(), new LapseCheck(), between(key)::onRingCommand);
            earlier.forEach(model::apply);
            return new CommittedLog(key, model::apply, earlier, base, baseChecksum);
        }
        AuctionModel model = new AuctionModel(key);
        String auctionId = auctionIds.get(key);
        earlier.forEach(model::apply);
        CommittedLog log = new CommittedLog(key, entry -> apply(key, auctionId, model, entry), earlier, base, baseChecksum);
        records.put(log, new AuctionRecord(auctionId, key, log, model));
        return log;
    }

    private void apply(GroupKey key, String auctionId, AuctionModel model, Committed entry) {
        boolean was = model.isOver();
        boolean wasOpened = model.isOpened();
        model.apply(entry);
        if (model.sale() != null) {
            saleTime.onEntry(auctionId, model.sale(), entry.entry());
        }
        if (!wasOpened && model.isOpened()) {
            lapses.opened(key.foundation(), auctionId);
            between(key).opened(auctionId);
        }
        if (!was && model.isOver()) {
            between(key).ended(auctionId);
            onAuctionOver.forEach(listener -> listener.accept(auctionId));
        }
    }
}
