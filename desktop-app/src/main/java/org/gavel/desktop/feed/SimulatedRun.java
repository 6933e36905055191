package org.gavel.desktop.feed;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gavel.desktop.feed.steps.Stepper;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.monitor.ClusterWatcher;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.WatchListener;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;

/**
 * A simulated cluster with the app's watcher and clients in it. The seed and the actions of a {@link RunScript}
 * determine all of it, so a second run can take the place of the first.
 */
final class SimulatedRun {
    private static final long MARKET_MS = 1_000;
    private static final long CALL_TIMEOUT_MS = 15_000;
    private static final long RESTART_AFTER_MS = 10_000;

    private final World world;
    private final Stepper stepper;
    private final FeedBuffer buffer = new FeedBuffer();
    private final BidJournal journal = new BidJournal(this::wallClockMs, buffer);
    private final Random random;
    private final SimulatedHost watcherHost;
    private final SimulatedBidders room;
    private final ClusterWatcher watcher;
    private final RenamableClient renamable;
    private final Map<SimulatedNode, Long> diedMs = new HashMap<>();
    /** The callers' futures of the calls that this run has not answered yet. */
    private final Set<CompletableFuture<?>> openCalls = new HashSet<>();

    private final Map<String, ReplayedWatch> replayedWatches = new HashMap<>();
    private User user;

    /** This is null until they first bid. */
    private EqualBidders equalBidders;

    private int asking;
    private int readers;
    private double crashesPerMinute;
    private int crashSchedule;

    /**
     * The person at the window.
     *
     * @param realClockMs the real time of their arrival; they type closing times by that clock, so their client shares
     *     it
     */
    record User(Uid bidder, String name, long realClockMs) {}

    SimulatedRun(long seed, int nodes, User user) {
        this.user = user;
        random = new Random(seed);
        world = new World(seed, WorldSettings.DEFAULTS.withLasting(true));
        world.network().withoutDetours(); // A link that a lesson cuts is meant to keep two nodes apart.
        stepper = new Stepper(world);
        world.afterStepOfNode(this::noteDeath);
        world.clientTimeoutMs(CALL_TIMEOUT_MS);
        world.traces(this::onTrace);
        world.traceMessages();
        world.startNodes(nodes);
        watcherHost = world.newHost("window");
        room = new SimulatedBidders(world, watcherHost, new Random(seed));
        watcher = new ClusterWatcher(
                watcherHost,
                (self, listener) -> {
                    LinkLayer links =
                            new LinkLayer(watcherHost, self, world.settings().cluster(), listener);
                    watcherHost.start(links);
                    return links;
                },
                new Listener(),
                false);
        watcherHost.execute(watcher::start);

        ConfinedClient client = userClient();
        renamable = new RenamableClient(journal.observe(client));
        watcherHost.schedule(MARKET_MS, () -> askMarket(client.client()));
    }

    World world() {
        return world;
    }

    Stepper stepper() {
        return stepper;
    }

    FeedBuffer buffer() {
        return buffer;
    }

    BidJournal journal() {
        return journal;
    }

    SimulatedBidders room() {
        return room;
    }

    EqualBidders equalBidders() {
        if (equalBidders == null) {
            equalBidders = new EqualBidders(name ->
                    new ConfinedClient(Runnable::run, world.newClient(name).client(), SimulatedFeed.ENDED));
        }
        return equalBidders;
    }

    AuctionHouse house() {
        return renamable;
    }

    Set<CompletableFuture<?>> openCalls() {
        return openCalls;
    }

    /** Returns the watches that no screen has taken over yet, by their auctions. */
    Map<String, ReplayedWatch> replayedWatches() {
        return replayedWatches;
    }

    long wallClockMs() {
        return watcherHost.wallClockMs();
    }

    void perform(Consumer<SimulatedRun> action) {
        action.accept(this);
        world.nodes().forEach(this::noteDeath);
    }

    void introduce(User next) {
        if (!next.equals(user)) {
            boolean otherBidder = !next.bidder().equals(user.bidder());
            user = next;
            if (otherBidder) {
                replayedWatches.clear();
            }
            renamable.switchTo(journal.observe(userClient()), otherBidder);
        }
    }

    private ConfinedClient userClient() {
        SimulatedClient client = world.newClient(user.name(), user.bidder());
        client.host().jumpWallClock(user.realClockMs() - client.host().wallClockMs());
        buffer.user(user.bidder());
        client.client().onHeldBack(buffer::heldBack);
        return new ConfinedClient(Runnable::run, client.client(), SimulatedFeed.ENDED);
    }

    CompletableFuture<AuctionLog> readLog(NodeStatus auctioneer) {
        SimulatedHost own = world.newHost("log-reader-" + ++readers);
        AuctionLogReader reader = new AuctionLogReader(own, world.settings().cluster(), auctioneer);
        own.start(reader.links());
        return reader.read(own::execute).whenComplete((log, failure) -> own.atFlush(own::crash));
    }

    // ---------------------------------------------------------------- random crashes

    double crashesPerMinute() {
        return crashesPerMinute;
    }

    void crashes(double perMinute) {
        crashesPerMinute = perMinute;
        int schedule = ++crashSchedule;
        if (perMinute > 0) {
            world.in((long) (TimeUnit.MINUTES.toMillis(1) / perMinute * (0.5 + random.nextDouble())), () -> {
                if (schedule == crashSchedule) {
                    crashOne();
                    crashes(perMinute);
                }
            });
        }
    }

    /** A majority stays alive, so that there is something to see. */
    private void crashOne() {
        List<SimulatedNode> living = world.livingNodes();
        if (living.size() - 1 > world.nodes().size() / 2) {
            SimulatedNode victim = living.get(random.nextInt(living.size()));
            victim.kill();
            noteDeath(victim);
            world.in(RESTART_AFTER_MS, () -> {
                if (world.nodes().contains(victim)) {
                    world.restart(victim, false, true);
                }
            });
        }
    }

    // ---------------------------------------------------------------- what the app sees

    private void noteDeath(SimulatedNode node) {
        if (!node.isAlive()) {
            diedMs.putIfAbsent(node, wallClockMs());
        }
    }

    /** Returns each node's own status at this instant, without waiting for the watcher to hear it. */
    List<NodeReport> exactReports() {
        Map<String, NodeReport> reports = new TreeMap<>();
        buffer.reports().forEach(report -> reports.put(report.status().uid(), report));
        for (SimulatedNode node : world.nodes()) {
            String uid = node.uid().toString();
            NodeReport heard = reports.get(uid);
            if (node.isAlive()) {
                // A node is a member as soon as it has read its disk, but is back only once it has found the others.
                boolean starting = heard != null
                        && heard.power() == NodePower.STARTING
                        && node.status().inm().isEmpty();
                reports.put(
                        uid,
                        NodeReport.heard(node.status(), wallClockMs(), starting ? NodePower.STARTING : NodePower.ON));
            } else if (heard != null) {
                long atMs = diedMs.getOrDefault(node, heard.heardMs());
                boolean off = heard.power() == NodePower.OFF;
                reports.put(
                        uid,
                        new NodeReport(
                                node.status(),
                                atMs,
                                atMs,
                                DownCause.CRASHED.refinedBy(heard.lostCause()),
                                off ? NodePower.OFF : NodePower.ON));
            }
        }
        return List.copyOf(reports.values());
    }

    /** Passes on the nodes' events, and leaves out those of the app's own client and watcher. */
    private void onTrace(TraceEvent event) {
        if (!event.isFrom(AuctionTraceSource.CLIENT)
                && !event.isFrom(TraceProtocol.MONITOR)
                && !event.node().isNobody()) {

            buffer.events(List.of(event), 0);
        }
    }

    private void askMarket(AuctionClient client) {
        if (asking == 0 && !watcher.nodes().isEmpty()) {
            asking = 2;
            client.list()
                    .whenComplete((list, failure) -> answered(
                            failure,
                            failure != null
                                    ? null
                                    : new Market(list, buffer.market().status(), watcherHost.wallClockMs(), "")));
            client.status()
                    .whenComplete((status, failure) -> answered(
                            failure,
                            failure != null
                                    ? null
                                    : new Market(buffer.market().list(), status, watcherHost.wallClockMs(), "")));
        }
        watcherHost.schedule(MARKET_MS, () -> askMarket(client));
    }

    private void answered(Throwable failure, Market market) {
        asking--;
        buffer.market(failure == null ? market : buffer.market().withTrouble(failure.getMessage()));
        if (failure == null && market.list() != null) {
            room.joinNewSales(market.list());
        }
    }

    private final class Listener implements WatchListener {
        @Override
        public void onStatus(NodeRef node, NodeStatus status) {
            buffer.status(status, watcherHost.wallClockMs());
        }

        @Override
        public void onTraces(NodeRef node, List<TraceEvent> events, long dropped) {
            // The simulation reports every event directly.
        }

        @Override
        public void onLost(NodeRef node, DownCause cause) {
            buffer.lost(node.uid().toString(), node.incarnation(), cause, watcherHost.wallClockMs());
        }
    }
}
