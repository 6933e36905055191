package org.gavel.node.tools.demo;

import static org.gavel.node.tools.demo.DemoWaits.TIMEOUT_MS;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.WatchedCluster;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.runtime.supervisor.NodeFailedException;
import org.gavel.node.runtime.supervisor.NodeLaunch;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.node.verification.linearizability.HistoryRecorder;
import org.gavel.node.verification.linearizability.RecordedHouse;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceEvent;

/** The demonstration, from the first process to the verdict. */
final class Demo implements AutoCloseable {
    private static final String CLUSTER = "demo";
    private static final long DURATION_MS = 20_000;
    /** A kill waits at most this long for its bids, so that a slow computer has time for the remaining steps. */
    private static final long BIDDING_MS = 5_000;
    /** Traces come in batches: so long after the fact, all of them are here. */
    private static final long TRACES_MS = 400;
    /** Accepted bids before the first kill, and before the second. */
    private static final int BIDS_BEFORE_KILL = 25;
    private static final List<String> PREFERRED_ITEMS = List.of("lamp", "clock");

    private final int nodeCount;
    private final DemoReport report;
    private final HistoryRecorder history;
    private final int port = NodeProcesses.freePort();
    private final BindAddress bind = BindAddress.resolve("loopback");
    private final NodeProcesses processes;
    private final List<Runnable> opened = new ArrayList<>();
    private final Map<String, String> names = new LinkedHashMap<>();
    private final NodeNameIndex called = new NodeNameIndex();
    private final BidLedger ledger = new BidLedger();
    private final List<Bidder> bidders = new ArrayList<>();
    private final List<DemoReport.TakeOver> takeOvers = new ArrayList<>();
    private final DemoWaits waits;
    private final ScheduledExecutorService pace;
    private final SecureRandom random = new SecureRandom();
    private final long startedNs = System.nanoTime();
    private WatchedCluster cluster;
    private AuctionHouse house;

    /** @param history of what the bidders and watchers ask and are told */
    Demo(JvmLauncher launcher, int nodeCount, DemoReport report, HistoryRecorder history) {
        this.nodeCount = nodeCount;
        this.report = report;
        this.history = history;
        waits = new DemoWaits(report, ledger::isOver);
        processes = new NodeProcesses(launcher);
        ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "bidders");
            thread.setDaemon(true);
            return thread;
        });
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        pace = executor;
    }

    /** @return whether all promises held */
    boolean run() throws IOException, InterruptedException {
        startRing();
        StartResult auction = startAuction();
        ledger.awaitAccepted(BIDS_BEFORE_KILL, BIDDING_MS);
        tellStanding();
        if (killActive(auction)) {
            awaitRestored(auction);
        }
        ledger.awaitAccepted(ledger.acceptedCount() + BIDS_BEFORE_KILL, BIDDING_MS);
        tellStanding();
        killManager();
        if (!ledger.awaitEnd(TIMEOUT_MS)) {
            throw DemoWaits.timeout("the auction ended and every bid was answered");
        }
        bidders.forEach(Bidder::stop);
        Verdict verdict = ledger.verdict();
        if (verdict.holds()) {
            awaitIdle(); // Its timeout must not hide a failed check.
        }
        report.verdict(verdict, auction.auctionId(), takeOvers, sinceStartMs());
        return verdict.holds();
    }

    private long sinceStartMs() {
        return (System.nanoTime() - startedNs) / 1_000_000;
    }

    // ---------------------------------------------------------------- the ring

    private void startRing() throws IOException, InterruptedException {
        report.starting(nodeCount, port);
        cluster = WatchedCluster.open(bind, port, List.of(), CLUSTER);
        opened.add(cluster::close);
        List<LocalNode> started = new ArrayList<>();
        for (Cast.Part part : Cast.nodes(nodeCount)) {
            names.put(part.uid().shortForm(), part.name());
            started.add(processes.start(NodeLaunch.onLoopback(CLUSTER, port, part.uid(), part.name(), JvmFlags.DEMO_NODE, List.of("--allow-faults", "--no-data"))));
        }
        for (LocalNode node : started) {
            node.awaitReady(TIMEOUT_MS);
        }
        if (!cluster.await(c -> c.isSettled(nodeCount), TIMEOUT_MS)) {
            throw new NodeFailedException("the " + nodeCount + " nodes did not agree on one ring within " + TIMEOUT_MS / 1_000 + " s; they report: "
                + cluster.statuses().stream().map(s -> s.name() + " " + s.phase().word() + " " + s.role() + " " + s.view()).toList(), null);
        }
        house = client("house");
        report.ring(Waiting.on(house.status()), sinceStartMs());
    }

    private AuctionHouse client(String name) throws IOException {
        return client(name, new Uid(random.nextLong() | 1));
    }

    private AuctionHouse client(String name, Uid uid) throws IOException {
        GavelClient client = GavelClient.open(bind, port, List.of(), ClientSettings.defaults(CLUSTER, uid, name).withTimeoutMs(TIMEOUT_MS));
        opened.add(client::close);
        return new RecordedHouse(client, uid, history, () -> { });
    }

    // ---------------------------------------------------------------- the auction

    private StartResult startAuction() throws IOException, InterruptedException {
        List<ItemInfo> items = Waiting.on(house.list()).items();
        ItemInfo item = items.stream().filter(i -> PREFERRED_ITEMS.contains(i.id())).findFirst().orElse(items.get(0));
        StartResult auction = Waiting.on(house.start(StartRequest.of(item.id(), DURATION_MS)));
        called.learnAuction(auction.group(), auction.auctionId());
        for (int i = 1; i <= 2; i++) {
            client("watcher " + i).watch(auction.auctionId(), ledger.watcher("watcher " + i));
        }
        if (!ledger.awaitWatching(TIMEOUT_MS)) {
            throw DemoWaits.timeout("a node answered the request to watch " + auction.auctionId());
        }
        for (String name : Cast.BIDDERS) {
            Uid uid = new Uid(random.nextLong() | 1);
            Bidder bidder = new Bidder(client(name, uid), uid, auction.auctionId(), item.startPriceCents(), ledger, pace);
            bidders.add(bidder);
            Waiting.on(bidder.start());
        }
        report.auction(auction, item, DURATION_MS, Cast.BIDDERS, Waiting.on(house.status()));
        return auction;
    }

    private void tellStanding() {
        BidLedger.Standing standing = ledger.standing();
        report.standing(standing.bids(), standing.priceCents(), standing.leaderName());
    }

    private Optional<AuctionInfo> info(StartResult auction) throws InterruptedException {
        return Waiting.on(house.status()).auctions().stream().filter(a -> a.auctionId().equals(auction.auctionId())).findFirst();
    }

    /** The INM fills the group up as long as somebody is idle. */
    private void awaitRestored(StartResult auction) throws InterruptedException {
        int followers = Math.min(3, nodeCount - 3);
        waits.duringAuction("the auctioneer had " + followers + " followers again", ms -> {
            Optional<Integer> restored = info(auction).map(AuctionInfo::nodes).filter(nodes -> nodes.active() != null)
                .map(nodes -> nodes.followers().size()).filter(count -> count >= followers);
            cluster.await(c -> restored.isPresent(), ms);
            return restored;
        }).ifPresent(count -> report.notice("the auctioneer has " + count + (followers == 3 ? " followers again" : " followers; no idle node is left to add")));
    }

    private void awaitIdle() throws InterruptedException {
        if (!cluster.await(c -> c.statuses().stream().allMatch(s -> s.auctionId().isEmpty()), TIMEOUT_MS)) {
            throw DemoWaits.timeout("all nodes left the finished auction");
        }
    }

    // ---------------------------------------------------------------- the crashes

    /** Returns whether the auction lasted until a new auctioneer had accepted a bid. */
    private boolean killActive(StartResult auction) throws InterruptedException {
        NodeStatus active = waits.duringAuction("its auctioneer was killed", ms -> cluster.awaitStatus(s -> s.role() == Duty.ACTIVE, ms)).orElse(null);
        if (active == null) {
            return false;
        }
        Moment kill = kill(active);
        NodeStatus successor = waits.duringAuction("a new auctioneer was seen", ms -> cluster.awaitStatus(s -> isSuccessor(s, Duty.ACTIVE, active), ms)).orElse(null);
        if (successor == null) {
            tellStory(active, kill, auction.group());
            return false;
        }
        // Its first status says that it serves; what is answered from then on is its own.
        long servesNs = kill.ns + (successor.sentAtMs() - kill.wallMs - 1) * 1_000_000;
        Optional<Long> acceptedNs = waits.duringAuction("the new auctioneer accepted a bid", ms -> {
            ledger.awaitAcceptedSince(servesNs, ms);
            return ledger.firstAcceptedSince(servesNs).stream().boxed().findFirst();
        });
        tellStory(active, kill, auction.group());
        acceptedNs.ifPresent(ns -> tookOver(DemoReport.TakeOver.NEXT_BID, active, successor, (ns - kill.ns) / 1_000_000));
        return acceptedNs.isPresent();
    }

    private void killManager() throws InterruptedException {
        NodeStatus inm = cluster.awaitStatus(s -> s.role() == Duty.INM, TIMEOUT_MS).orElseThrow(() -> DemoWaits.timeout("a manager was elected"));
        Moment kill = kill(inm);
        NodeStatus successor = cluster.awaitStatus(s -> isSuccessor(s, Duty.INM, inm), TIMEOUT_MS)
            .orElseThrow(() -> DemoWaits.timeout("a new manager took over from " + inm.name()));
        tellStory(inm, kill, Links.RING_GROUP);
        tookOver(DemoReport.TakeOver.NEW_MANAGER, inm, successor, successor.sentAtMs() - kill.wallMs);
    }

    private record Moment(long ns, long wallMs) { }

    private Moment kill(NodeStatus node) throws InterruptedException {
        LocalNode process = processes.byUid(Uid.parseHex(node.uid())).orElseThrow(() -> new NodeFailedException(node.name() + " exited unexpectedly", null));
        report.killing(new NodeInfo(node.uid(), node.name(), node.address(), node.role(), node.auctionId(), node.incarnation(), 0, null));
        Moment moment = new Moment(System.nanoTime(), System.currentTimeMillis());
        process.kill();
        process.awaitEnd(TIMEOUT_MS);
        return moment;
    }

    private void tellStory(NodeStatus killed, Moment kill, long group) throws InterruptedException {
        cluster.await(c -> false, TRACES_MS);
        ElectionStory story = new ElectionStory(Uid.parseHex(killed.uid()), kill.wallMs, group, names, cluster.eventsSince(kill.wallMs));
        report.story(story.lines(), story.leftOut());
        explain(kill, group);
    }

    private void explain(Moment kill, long group) {
        ElectionAccounts accounts = new ElectionAccounts();
        cluster.statuses().forEach(called::learn);
        for (TraceEvent event : cluster.eventsSince(0)) {
            called.learn(event);
            accounts.add(event);
        }
        accounts.take(System.currentTimeMillis() + ElectionAccounts.SETTLE_MS).stream().filter(account -> account.group() == group && account.atMs() >= kill.wallMs)
            .forEach(account -> report.explained(account.sentence(called)));
    }

    private void tookOver(String what, NodeStatus killed, NodeStatus successor, long ms) {
        DemoReport.TakeOver takeOver = new DemoReport.TakeOver(what, killed.name(), successor.name(), ms);
        takeOvers.add(takeOver);
        report.takeOver(takeOver);
    }

    private static boolean isSuccessor(NodeStatus status, Duty role, NodeStatus killed) {
        return status.role() == role && !status.uid().equals(killed.uid());
    }

    /** Ends everything: bidders, watchers, and every process. */
    @Override
    public void close() {
        pace.shutdownNow();
        bidders.forEach(Bidder::stop);
        opened.forEach(Runnable::run);
        processes.close();
    }
}
