package org.gavel.node.verification.lab;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.tools.demo.BidLedger;
import org.gavel.node.tools.demo.Verdict;
import org.gavel.node.verification.lab.LabNetwork.Machine;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;

/** One auction with one fault, from the start to the verdict. */
final class Round {
    /** Within this time of a fault's end all must be whole again. */
    static final long HEAL_MS = 30_000;
    private static final long TAKE_OVER_MS = 25_000;
    private static final long IDLE_MS = 45_000;
    /** A cluster's first auction lasts at least this long, because the processes are slow until their code is compiled. */
    private static final long FIRST_AUCTION_MS = 12_000;
    private static final long POLL_MS = 40;
    private static final int BIDS_BEFORE_FAULT = 50;

    /** An instant by both clocks. */
    record Moment(long ns, long wallMs) {
        static Moment now() {
            return new Moment(System.nanoTime(), System.currentTimeMillis());
        }

        long sinceMs() {
            return (System.nanoTime() - ns) / 1_000_000;
        }
    }

    private final LabCluster cluster;
    private final LabNetwork network;
    private final Scenario scenario;
    private final int number;
    private final Random random;
    private final BidLedger ledger = new BidLedger();
    private final List<Long> takeOvers = new ArrayList<>();
    private final List<Long> heals = new ArrayList<>();
    private final List<Long> waits = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> complaints = new ArrayList<>();
    private String auctionId = "";
    private ItemInfo item;
    private boolean abandoned;

    Round(LabCluster cluster, LabNetwork network, Scenario scenario, int number, Random random) {
        this.cluster = cluster;
        this.network = network;
        this.scenario = scenario;
        this.number = number;
        this.random = random;
    }

    RoundResult run() throws IOException, InterruptedException {
        try {
            await("a complete, idle ring before the round", HEAL_MS, cluster::notIdle);
            if (complaints.isEmpty()) {
                hold();
            }
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof ClientException refusal)) {
                throw e;
            }
            complain("the cluster refused: " + refusal.getMessage());
        }
        if (!auctionId.isEmpty()) {
            LabHistory.ensureTerms(cluster.history(auctionId), auctionId, item);
            LabHistory.check(LabMain.nodeProgram(), cluster.history(auctionId), this::note, this::complain);
        }
        cluster.unexpectedEnd().ifPresent(this::complain);
        cluster.clients().stream().filter(client -> client.failure() != null).forEach(client -> complain(client.failure()));
        Verdict verdict = ledger.verdict();
        return new RoundResult(scenario.name(), number, takeOvers, heals, waits, verdict.sent(), verdict.accepted(), verdict.rejected(),
            notes, complaints);
    }

    private void hold() throws IOException, InterruptedException {
        item = cluster.house().list().join().items().get(0);
        long auctionMs = cluster.countAuction() == 1 ? Math.max(scenario.auctionMs(), FIRST_AUCTION_MS) : scenario.auctionMs();
        StartResult auction = cluster.house().start(StartRequest.of(item.id(), auctionMs)).join();
        auctionId = auction.auctionId();
        cluster.clients().forEach(client -> client.join(auctionId, item.startPriceCents(), ledger));
        if (!ledger.awaitWatching(TAKE_OVER_MS)) {
            complain("the clients cannot follow " + auctionId);
            return;
        }
        cluster.clients().forEach(LabClient::go);
        if (!ledger.awaitAccepted(BIDS_BEFORE_FAULT, TAKE_OVER_MS)) {
            complain("no bids are accepted before the fault");
            return;
        }
        scenario.fault().befall(this);
        if (abandoned) {
            return;
        }
        if (!ledger.awaitEnd(auctionMs + HEAL_MS)) {
            complain("the auction did not end, or bids are still unanswered");
        }
        complaints.addAll(ledger.verdict().complaints());
        await("all nodes idle after the auction", IDLE_MS, cluster::notIdle);
        checkSoldOnce();
    }

    /** The house itself is asked to sell it again. */
    private void checkSoldOnce() {
        if (cluster.house().list().join().items().stream().anyMatch(left -> left.id().equals(item.id()))) {
            complain(item.id() + " is sold but still on offer");
        }
        try {
            StartResult second = cluster.house().start(StartRequest.of(item.id(), scenario.auctionMs())).join();
            complain(item.id() + " is sold but was auctioned again as " + second.auctionId());
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof RefusedException)) {
                throw e;
            }
        }
    }

    // ---------------------------------------------------------------- for faults

    LabCluster cluster() {
        return cluster;
    }

    LabNetwork network() {
        return network;
    }

    Random random() {
        return random;
    }

    /** From 1. */
    int number() {
        return number;
    }

    void note(String what) {
        notes.add(what);
    }

    void complain(String sentence) {
        complaints.add(sentence);
    }

    /** Ends a failed round without waiting for its auction to close. */
    void abandon() {
        abandoned = true;
    }

    void recordFailover(long ms) {
        takeOvers.add(ms);
    }

    void recordWait(long ms) {
        waits.add(ms);
    }

    /** Waits until every node has sent a new status, so that none from before a fault is taken for current. */
    void awaitFreshStatuses() throws InterruptedException {
        long sinceMs = System.currentTimeMillis();
        await("a new status from every node", HEAL_MS, () -> cluster.watched().statuses().stream()
            .filter(status -> status.sentAtMs() < sinceMs).map(status -> status.name() + " has sent none")
            .findFirst().orElseGet(() -> cluster.brokenness(auctionId)));
    }

    /** Whoever has that role now; a follower or idle node by lot. */
    NodeStatus holder(Duty role) throws InterruptedException {
        cluster.watched().await(c -> cluster.byRole(role) != null, TAKE_OVER_MS);
        NodeStatus holder = cluster.byRole(role);
        if (holder == null) {
            throw new LabException("no node is " + role + ": " + cluster.describe());
        }
        return holder;
    }

    void pass(long ms) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(ms);
    }

    /** Takes the faults away from the network, and waits until all is whole. */
    void healNetwork() throws InterruptedException {
        network.heal();
        healed(Moment.now());
    }

    /** Nothing to complain of so far: what breaks behind a first failure is that failure's doing and proves nothing. */
    boolean isSound() {
        return complaints.isEmpty();
    }

    /** Waits until all is whole again; counts from that moment. */
    void healed(Moment since) throws InterruptedException {
        if (await("full recovery", HEAL_MS - since.sinceMs(), () -> notWhole(since))) {
            heals.add(since.sinceMs());
        }
    }

    private String notWhole(Moment since) {
        boolean answered = cluster.clients().stream().allMatch(client -> client.wasAnsweredSince(since.ns())) || isOver();
        return answered ? cluster.brokenness(auctionId) : "a client is not getting answers";
    }

    boolean isOver() {
        try {
            return ledger.awaitEnd(0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Starts a node on that host, every other round under the old uid, and waits until it is a member. */
    void replace(Machine machine) throws InterruptedException {
        LocalNode ended = cluster.node(machine);
        boolean same = random.nextBoolean();
        Uid uid = same ? ended.launch().uid() : cluster.newUid();
        note(same ? "restarted with the same node ID" : "replaced by " + uid.shortForm());
        cluster.startNode(machine, uid).awaitReady(LabCluster.READY_MS);
        Moment ready = Moment.now();
        await("the new node joining", HEAL_MS, () -> notWhole(ready));
    }

    /**
     * Waits for a successor, and counts from the fault on.
     *
     * @param role    active or inm
     * @param withinMs so long it is waited for
     * @return ms, or -1 if none took over
     */
    long takeOver(Duty role, NodeStatus old, Moment fault, long withinMs) throws InterruptedException {
        NodeStatus successor = cluster.watched().awaitStatus(s -> s.role() == role && !s.uid().equals(old.uid()) && s.sentAtMs() >= fault.wallMs(), withinMs)
            .orElse(null);
        if (successor == null) {
            return -1;
        }
        long ms = successor.sentAtMs() - fault.wallMs();
        if (role == Duty.ACTIVE) {
            // Its first status says that it serves; what is answered from then on is its own.
            long servesNs = fault.ns() + (ms - 1) * 1_000_000;
            if (!ledger.awaitAcceptedSince(servesNs, withinMs)) {
                return -1;
            }
            ms = (ledger.firstAcceptedSince(servesNs).orElseThrow() - fault.ns()) / 1_000_000;
        }
        takeOvers.add(ms);
        note(successor.name() + " is " + role + " after " + ms + " ms");
        return ms;
    }

    /** The same, and there must be one. */
    long mustTakeOver(Duty role, NodeStatus old, Moment fault) throws InterruptedException {
        long ms = takeOver(role, old, fault, TAKE_OVER_MS);
        if (ms < 0) {
            complain("no node took over as " + role + " from " + old.name());
        }
        return ms;
    }

    /** Waits until {@code missing} returns null; otherwise complains with its last description and returns false. */
    boolean await(String what, long withinMs, java.util.function.Supplier<String> missing) throws InterruptedException {
        Moment start = Moment.now();
        for (String last = missing.get(); last != null; last = missing.get()) {
            if (start.sinceMs() > withinMs) {
                complain(what + ": not within " + withinMs / 1_000 + " s: " + last + "; nodes: " + cluster.describe());
                return false;
            }
            pass(POLL_MS);
        }
        return true;
    }
}
