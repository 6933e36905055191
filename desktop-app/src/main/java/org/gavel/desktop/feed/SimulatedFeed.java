package org.gavel.desktop.feed;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.monitor.ClusterWatcher;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.WatchListener;

/**
 * A whole cluster inside the window: production nodes on the simulated network, watched over that network as a real one would be, on a clock
 * that can be slowed, hurried and stopped. One thread owns it all; whatever others want of it waits in its queue.
 */
public final class SimulatedFeed implements ClusterFeed, SimulationControls {
    public static final double SPEED_MIN = 0.01;
    public static final double SPEED_MAX = 20;
    public static final int NODES_MAX = 100;
    /** Tasks waiting for the simulation's thread; beyond, further ones are refused. */
    static final int TASKS_MAX = 4_096;
    private static final long MARKET_MS = 1_000;
    private static final long CALL_TIMEOUT_MS = 15_000;
    /** How long the thread works before it looks at its queue again, and how long it rests when it is ahead. */
    private static final long SLICE_MS = 8;
    /** A machine too slow for the dial falls behind by at most this, then the clock waits for it. */
    private static final double LAG_MS = 100;
    /** Instants looked through for one that traces something, when stepping. */
    private static final int STEP_INSTANTS_MAX = 200_000;
    private static final long RESTART_AFTER_MS = 10_000;
    private static final double NS_PER_MS = 1e6;
    private static final String ENDED = "the simulation has ended";

    private final long seed;
    private final World world;
    private final FeedBuffer buffer = new FeedBuffer();
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>(TASKS_MAX);
    private final BidJournal journal = new BidJournal(() -> this.nowMs, buffer);
    private final Random random;
    private final SimulatedHost watcherHost;
    private final SimulatedBidders room;
    private final ClusterWatcher watcher;
    private final RenamableClient renamable;
    private final AuctionHouse house;
    private final NodeCommands commands;
    private final Thread thread;
    private volatile boolean closed;
    private volatile Dials dials = new Dials(false, 1, 0);
    private volatile long nowMs;
    private Uid speaker;
    private String speakerName;
    private long traced;
    private int asking;
    private int readers;
    private long nextCrashMs = Long.MAX_VALUE;
    private final List<Restart> restarts = new ArrayList<>();

    private record Restart(SimulatedNode node, long atMs) { }

    private SimulatedFeed(long seed, int nodes, Uid bidder, String bidderName) {
        this.seed = seed;
        random = new Random(seed);
        world = new World(seed, WorldSettings.DEFAULTS.withLasting(true));
        world.network().withoutDetours(); // A link that a lesson cuts is meant to keep two nodes apart.
        world.clientTimeoutMs(CALL_TIMEOUT_MS);
        world.traces(this::onTrace);
        world.traceMessages();
        world.startNodes(nodes);
        watcherHost = world.newHost("window");
        room = new SimulatedBidders(world, watcherHost, new Random(seed));
        watcher = new ClusterWatcher(watcherHost, (self, listener) -> {
            LinkLayer links = new LinkLayer(watcherHost, self, world.settings().cluster(), listener);
            watcherHost.start(links);
            return links;
        }, new Listener(), false);
        watcherHost.execute(watcher::start);
        AuctionClient client = userClient(world, bidderName, bidder);
        renamable = new RenamableClient(journal.observe(new ConfinedClient(this::post, client, ENDED)));
        house = renamable.house();
        speaker = bidder;
        speakerName = bidderName;
        commands = new SimulatedCommands(this, house, buffer);
        nowMs = watcherHost.wallClockMs();
        watcherHost.schedule(MARKET_MS, () -> askMarket(client));
        thread = new Thread(this::run, "simulation");
        thread.setDaemon(true);
    }

    /**
     * @param seed   of everything that happens by chance
     * @param nodes  to begin with, up to {@link #NODES_MAX}; 0 where somebody else puts them there
     * @param bidder the person at the window: bids are shown as the own ones by this uid
     */
    public static SimulatedFeed open(long seed, int nodes, Uid bidder, String bidderName) {
        SimulatedFeed feed = new SimulatedFeed(seed, nodes, bidder, bidderName);
        feed.thread.start();
        return feed;
    }

    // ---------------------------------------------------------------- the feed

    @Override
    public FeedMode mode() {
        return FeedMode.SIMULATION;
    }

    @Override
    public String cluster() {
        return world.settings().cluster();
    }

    @Override
    public String place() {
        return "seed " + seed;
    }

    @Override
    public FeedFrame take() {
        return buffer.take(nowMs);
    }

    /** Keeps the simulated bidders out of the sales that start from now on. */
    public void dismissBidders() {
        stage(any -> room.stayAway());
    }

    @Override
    public AuctionHouse house() {
        return house;
    }

    @Override
    public synchronized void introduce(Uid bidder, String name) {
        if (!bidder.equals(speaker) || !name.equals(speakerName)) {
            boolean otherBidder = !bidder.equals(speaker);
            speaker = bidder;
            speakerName = name;
            post(() -> renamable.switchTo(journal.observe(new ConfinedClient(this::post, userClient(world, name, bidder), ENDED)), otherBidder));
        }
    }

    @Override
    public List<SentBid> sentBids(String auctionId) {
        return journal.of(auctionId);
    }

    @Override
    public CompletableFuture<AuctionLog> readLog(NodeStatus auctioneer) {
        try {
            return CompletableFuture.completedFuture(auctioneer).thenComposeAsync(this::readOnNewHost, this::post);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new RefusedException(ENDED));
        }
    }

    private CompletableFuture<AuctionLog> readOnNewHost(NodeStatus auctioneer) {
        SimulatedHost own = world.newHost("log-reader-" + ++readers);
        AuctionLogReader reader = new AuctionLogReader(own, cluster(), auctioneer);
        own.start(reader.links());
        return reader.read(own::execute).whenComplete((log, failure) -> own.atFlush(own::crash));
    }

    @Override
    public NodeCommands nodes() {
        return commands;
    }

    @Override
    public CompletableFuture<LogPage> readPage(NodeStatus node, LogPage.Query query) {
        // It sends no datagram, so it works while the simulation is paused, and does not change its course.
        return CompletableFuture.completedFuture(node.ref().uid()).thenApplyAsync(uid -> world().livingNodes().stream()
                .filter(each -> each.uid().equals(uid)).findFirst().orElseThrow().logPage(query), this::post);
    }

    @Override
    public Optional<SimulationControls> simulation() {
        return Optional.of(this);
    }

    @Override
    public void dismiss(String uid) {
        buffer.dismiss(uid);
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    // ---------------------------------------------------------------- the thread

    /** @throws RejectedExecutionException when too many wait, or the feed is closed */
    void post(Runnable task) {
        if (closed || !tasks.offer(task)) {
            throw new RejectedExecutionException("the simulation has ended, or its queue is full");
        }
    }

    /** Returns the feed's clock. Called on the simulation's thread. */
    long wallClockMs() {
        return watcherHost.wallClockMs();
    }

    World world() {
        return world;
    }

    /** Does something to the cluster that is more than a command, between two instants of it and on its own thread. */
    public void stage(Consumer<World> work) {
        post(() -> {
            work.accept(world);
            nowMs = watcherHost.wallClockMs();
        });
    }

    private void run() {
        long beforeNs = System.nanoTime();
        double owedMs = 0;
        try {
            while (!closed) {
                Runnable task = tasks.poll(SLICE_MS, TimeUnit.MILLISECONDS);
                while (task != null && !closed) {
                    task.run();
                    task = tasks.poll();
                }
                long ns = System.nanoTime();
                owedMs = dials.paused() ? 0 : Math.min(owedMs + (ns - beforeNs) / NS_PER_MS * dials.speed(), LAG_MS * Math.max(1, dials.speed()));
                beforeNs = ns;
                owedMs = advance(owedMs, ns);
            }
        } catch (InterruptedException e) {
            // Closed: the world is simply left alone.
            Thread.currentThread().interrupt();
        }
    }

    /** Ms by ms, so that a heavy stretch does not keep the dials waiting. Returns what is still owed. */
    private double advance(double owedMs, long sinceNs) {
        double owed = owedMs;
        while (owed >= 1 && tasks.isEmpty() && System.nanoTime() - sinceNs < SLICE_MS * NS_PER_MS * 4) {
            world.run(1);
            // A frame may be taken at any moment, and its time must not lag behind its events.
            nowMs = watcherHost.wallClockMs();
            owed -= 1;
            crashAndRestart();
        }
        return owed;
    }

    // ---------------------------------------------------------------- dials

    @Override
    public Dials dials() {
        return dials;
    }

    @Override
    public void paused(boolean still) {
        post(() -> dials = new Dials(still, dials.speed(), dials.crashesPerMinute()));
    }

    @Override
    public void step() {
        post(() -> {
            dials = new Dials(true, dials.speed(), dials.crashesPerMinute());
            long before = traced;
            for (int i = 0; i < STEP_INSTANTS_MAX && traced == before && !closed; i++) {
                world.step();
            }
            nowMs = watcherHost.wallClockMs();
        });
    }

    @Override
    public void speed(double factor) {
        double bounded = Math.max(SPEED_MIN, Math.min(SPEED_MAX, factor));
        post(() -> dials = new Dials(dials.paused(), bounded, dials.crashesPerMinute()));
    }

    @Override
    public void crashes(double perMinute) {
        double bounded = Math.max(0, perMinute);
        post(() -> {
            dials = new Dials(dials.paused(), dials.speed(), bounded);
            nextCrashMs = bounded == 0 ? Long.MAX_VALUE : world.nowMs() + untilNextCrashMs();
        });
    }

    private long untilNextCrashMs() {
        double mean = TimeUnit.MINUTES.toMillis(1) / dials.crashesPerMinute();
        return (long) (mean * (0.5 + random.nextDouble()));
    }

    /** A majority stays alive, so that there is something to see. */
    private void crashAndRestart() {
        if (world.nowMs() >= nextCrashMs) {
            List<SimulatedNode> living = world.livingNodes();
            if (living.size() - 1 > world.nodes().size() / 2) {
                SimulatedNode victim = living.get(random.nextInt(living.size()));
                victim.kill();
                restarts.add(new Restart(victim, world.nowMs() + RESTART_AFTER_MS));
            }
            nextCrashMs = world.nowMs() + untilNextCrashMs();
        }
        restarts.removeIf(restart -> {
            boolean due = world.nowMs() >= restart.atMs;
            if (due && world.nodes().contains(restart.node)) {
                world.restart(restart.node, false, true);
            }
            return due;
        });
    }

    // ---------------------------------------------------------------- what is heard

    /** Nodes' events only: what the window's own client and watcher do is no news of the cluster. */
    private void onTrace(TraceEvent event) {
        if (!event.protocol().equals("client") && !event.protocol().equals("monitor") && !event.node().isNobody()) {
            traced++;
            buffer.events(List.of(event), 0);
        }
    }

    private void askMarket(AuctionClient client) {
        if (asking == 0 && !watcher.nodes().isEmpty()) {
            asking = 2;
            client.list().whenComplete((list, failure) -> answered(failure, failure != null ? null
                : new Market(list, buffer.market().status(), watcherHost.wallClockMs(), "")));
            client.status().whenComplete((status, failure) -> answered(failure, failure != null ? null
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
            // Not subscribed to: the simulation tells every event itself, none dropped.
        }

        @Override
        public void onLost(NodeRef node, String why) {
            buffer.lost(node.uid().toString(), node.incarnation(), why, watcherHost.wallClockMs());
        }
    }

    /** The user types a closing time by the real clock, which the user's client therefore has to share. */
    private static AuctionClient userClient(World world, String name, Uid bidder) {
        SimulatedClient user = world.newClient(name, bidder);
        user.host().jumpWallClock(System.currentTimeMillis() - user.host().wallClockMs());
        return user.client();
    }
}
