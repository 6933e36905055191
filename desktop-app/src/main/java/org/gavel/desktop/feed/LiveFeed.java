package org.gavel.desktop.feed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClusterSearch;
import org.gavel.node.client.ConsoleAccess;
import org.gavel.node.client.GavelClient;
import org.gavel.node.credentials.PersonalKeyFile;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.monitor.ClusterWatcher;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.WatchListener;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.trace.TraceEvent;

/** A real cluster: a watcher and a client of its own, each on its own thread, and the nodes that were started from here. */
public final class LiveFeed implements ClusterFeed {
    private static final long FIRST_MARKET_MS = 100;
    /** A node that has not acknowledged a fault within this time is reported. */
    private static final long FAULT_MS = 5_000;
    private static final long CLOSE_MS = 1_000;
    private static final Background BACKGROUND = AppClock.SYSTEM.background();

    private volatile FeedSettings settings;
    private final FeedBuffer buffer = new FeedBuffer();
    private final BidJournal journal = new BidJournal(System::currentTimeMillis, buffer);
    private final AppHistory history;
    private final BindAddress bind;
    private final Admission admission;
    private final AtomicBoolean turnedAway;
    private final UdpHost host;
    private final ClusterWatcher watcher;
    private final RenamableClient house;
    private final LocalNodes localNodes;
    private final NodeCommands commands;
    private final List<Runnable> companions = new CopyOnWriteArrayList<>();
    private final AtomicInteger asking = new AtomicInteger();
    /** Nodes that this feed was to start, while it is not sure that all of them run; else 0. */
    private volatile int doubted;
    /** This is null until they first bid. */
    private EqualBidders equalBidders;

    private LiveFeed(FeedSettings settings, UdpHost host, GavelClient house, ConsoleAccess console, LocalNodes localNodes, Admission admission, AtomicBoolean turnedAway,
                     BindAddress bind, AppHistory history) {
        this.bind = bind;
        this.history = history;
        this.settings = settings;
        this.admission = admission;
        this.turnedAway = turnedAway;
        this.host = host;
        this.house = new RenamableClient(history.record(journal.observe(own(house)), settings.bidder()));
        this.localNodes = localNodes;
        this.commands = new LiveCommands(house, console, localNodes, buffer, () -> settings().name());
        closeWith(console::close);
        LinkLayer[] links = new LinkLayer[1];
        watcher = new ClusterWatcher(host, (self, listener) -> {
            links[0] = new LinkLayer(host, self, settings.cluster(), listener);
            return links[0];
        }, new Listener(), true);
        host.start(links[0]);
        host.execute(() -> {
            watcher.start();
            watcher.recall();
            host.schedule(FIRST_MARKET_MS, this::askMarket);
        });
    }

    /**
     * Opens a feed that records its operations on auctions.
     *
     * @param localNodes the nodes that can be started from here, which end with this feed
     * @throws IOException if no port is free
     * @throws IllegalArgumentException if there is no such network interface or address
     */
    public static LiveFeed open(FeedSettings settings, LocalNodes localNodes, AppHistory history) throws IOException {
        BindAddress bind = locate(settings);
        AtomicBoolean turnedAway = new AtomicBoolean();
        ClusterKey key = settings.words() == null ? null : ClusterKey.of(settings.words(), settings.cluster());
        Admission admission = Admission.to(settings.cluster(), key, new Operators(List.of(), key == null ? null : PersonalKeyFile.of(SystemText.environment()).key()), () -> turnedAway.set(true));
        GavelClient house = client(bind, settings, admission);
        ConsoleAccess console = null;
        try {
            console = ConsoleAccess.open(bind, settings.port(), settings.peers(), settings.cluster(), admission, FAULT_MS);
            UdpHost host = UdpHost.open(UdpHostSettings.of(bind, settings.port()).withPeers(settings.peers()).withDaemon(true).withAdmission(admission));
            return new LiveFeed(settings, host, house, console, localNodes, admission, turnedAway, bind, history);
        } catch (IOException e) {
            house.close();
            if (console != null) {
                console.close();
            }
            throw e;
        }
    }

    private static BindAddress locate(FeedSettings settings) {
        return ClusterSearch.locate(settings.bind(), settings.cluster(), settings.port(), settings.peers());
    }

    private static GavelClient client(BindAddress bind, FeedSettings settings, Admission admission) throws IOException {
        return GavelClient.open(bind, settings.port(), settings.peers(),
            ClientSettings.defaults(settings.cluster(), settings.bidder(), settings.name()), admission, sentence -> { });
    }

    /** Makes a client that of the user. */
    private GavelClient own(GavelClient client) {
        buffer.user(client.bidderId());
        client.onHeldBack(buffer::heldBack);
        return client;
    }

    /** Where it listens. */
    public FeedSettings settings() {
        return settings;
    }

    /** Starts two planned nodes for each processor while the window is being built. That delays the window, but completes the ring sooner. */
    public void beginBesideWindow() {
        localNodes.startAhead(2 * Runtime.getRuntime().availableProcessors());
    }

    @Override
    public void begin() {
        localNodes.startPlanned().exceptionally(failure -> {
            int planned = localNodes.plannedStarts();
            doubted = planned;
            buffer.trouble(localNodes.count() == planned ? "This machine is busy, so its nodes are taking longer than usual to start."
                : "Some nodes could not be started: " + Failures.message(failure));
            return null;
        });
    }

    @Override
    public int nodesOfItsOwn() {
        return localNodes.count();
    }

    @Override
    public boolean isAt(FeedSettings other) {
        return other.withBidder(settings.bidder(), settings.name()).equals(settings);
    }

    @Override
    public boolean isTurnedAway() {
        return turnedAway.get();
    }

    @Override
    public synchronized void introduce(Uid bidder, String name) {
        FeedSettings next = settings.withBidder(bidder, name);
        if (next.equals(settings)) {
            return;
        }
        try {
            house.switchTo(history.record(journal.observe(own(client(locate(next), next, admission))), bidder), !bidder.equals(settings.bidder()));
        } catch (IOException e) {
            throw new UncheckedIOException("the new name could not be used: " + e.getMessage(), e);
        }
        settings = next;
    }

    @Override
    public FeedMode mode() {
        return FeedMode.LIVE;
    }

    @Override
    public String cluster() {
        return settings.cluster();
    }

    @Override
    public String place() {
        return "port " + settings.port() + " · " + settings.bind();
    }

    @Override
    public FeedFrame take() {
        return buffer.take(System.currentTimeMillis());
    }

    @Override
    public boolean isOperator() {
        return admission.operators().exist() && admission.operators().mayOperate();
    }

    @Override
    public AuctionHouse house() {
        return house;
    }

    AppHistory history() {
        return history;
    }

    @Override
    public List<SentBid> sentBids(String auctionId) {
        return journal.of(auctionId);
    }

    @Override
    public CompletableFuture<List<EqualBidders.Placed>> bidEqually(String auctionId) {
        return BACKGROUND.call(this::equalBidders).thenCompose(bidders -> bidders.bid(auctionId));
    }

    private synchronized EqualBidders equalBidders() {
        if (equalBidders == null) {
            equalBidders = new EqualBidders(this::automaticBidder);
        }
        return equalBidders;
    }

    /** The ID follows from the user's, so it stays the same. In a secured cluster, a name belongs to one machine. */
    private AuctionHouse automaticBidder(String name) {
        Uid uid = new Uid(settings.bidder().value() ^ (long) name.hashCode() << Integer.SIZE | 1);
        String unique = admission.isSealed() ? name + " " + uid.shortForm() : name;
        try {
            GavelClient client = client(bind, settings.withBidder(uid, unique), admission);
            closeWith(client::close);
            return history.record(client, uid);
        } catch (IOException e) {
            throw new UncheckedIOException("an automatic bidder could not be started: " + e.getMessage(), e);
        }
    }

    @Override
    public CompletableFuture<AuctionLog> readLog(NodeStatus auctioneer) {
        return openReader()
                .thenCompose(own -> {
                    AuctionLogReader reader = new AuctionLogReader(own, settings.cluster(), auctioneer);
                own.start(reader.links());
                return reader.read(own).whenComplete((log, failure) -> BACKGROUND.execute(own::close));
            });
    }

    @Override
    public CompletableFuture<LogPage> readPage(NodeStatus node, LogPage.Query query) {
        return openReader().thenCompose(own -> {
            LogPageReader reader = new LogPageReader(own, settings.cluster(), node.ref());
            own.start(reader.links());
            return reader.read(query, own).whenComplete((page, failure) -> BACKGROUND.execute(own::close));
        });
    }

    private CompletableFuture<UdpHost> openReader() {
        return BACKGROUND.call(() -> UdpHost.open(UdpHostSettings.of(bind, settings.port()).withListenDiscovery(false).withDaemon(true).withAdmission(admission)));
    }

    @Override
    public NodeCommands nodes() {
        return commands;
    }

    @Override
    public void dismiss(String uid) {
        buffer.dismiss(uid);
    }

    /** Runs the task when this feed closes. */
    void closeWith(Runnable task) {
        companions.add(task);
    }

    @Override
    public void close() {
        companions.forEach(Runnable::run);
        localNodes.close();
        house.close();
        CompletableFuture<Void> said = new CompletableFuture<>();
        try {
            host.execute(() -> {
                watcher.close();
                host.atFlush(() -> said.complete(null));
            });
            said.orTimeout(CLOSE_MS, TimeUnit.MILLISECONDS).exceptionally(late -> null).join();
        } catch (RejectedExecutionException e) {
            // Closed before: nothing is left to be said.
            assert host.isClosed();
        }
        host.close();
    }

    // ---------------------------------------------------------------- the market, on the host's thread

    /** Two questions at the watcher's pace, never two of a kind under way: an INM that is away is not flooded. */
    private void askMarket() {
        if (watcher.nodes().isEmpty() || !asking.compareAndSet(0, 2)) {
            host.schedule(watcher.pace().pollMs(), this::askMarket);
            return;
        }
        house.list().whenComplete(answered((AuctionList list, Market market) -> new Market(list, market.status(), host.wallClockMs(), "")));
        house.status().whenComplete(answered((ClusterStatus status, Market market) -> new Market(market.list(), status, host.wallClockMs(), "")));
        host.schedule(watcher.pace().pollMs(), this::askMarket);
    }

    private interface Answer<T> {
        Market into(T answer, Market before);
    }

    /** Both answers complete on the client's one thread, so nothing comes between reading the market and writing it. */
    private <T> BiConsumer<T, Throwable> answered(Answer<T> answer) {
        return (value, failure) -> {
            asking.decrementAndGet();
            buffer.market(failure == null ? answer.into(value, buffer.market()) : buffer.market().withTrouble(failure.getMessage()));
        };
    }

    private final class Listener implements WatchListener {
        @Override
        public void onStatus(NodeRef node, NodeStatus status) {
            buffer.status(status, host.wallClockMs());
            if (doubted > 0 && watcher.nodes().size() >= doubted) {
                // On a busy machine one may only have been late.
                doubted = 0;
                buffer.trouble("");
            }
        }

        @Override
        public void onTraces(NodeRef node, List<TraceEvent> events, long dropped) {
            buffer.events(events, dropped);
        }

        @Override
        public void onMemory(NodeRef node, List<TraceEvent> events) {
            buffer.remember(events);
        }

        @Override
        public void onRefusal(String sentence) {
            buffer.trouble(sentence);
        }

        @Override
        public void onLost(NodeRef node, DownCause cause) {
            buffer.lost(node.uid().toString(), node.incarnation(), cause, host.wallClockMs());
        }
    }
}
