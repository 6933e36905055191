package org.gavel.desktop.testing;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.desktop.feed.FeedBuffer;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.monitor.ClusterWatcher;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.WatchListener;
import org.gavel.protocol.trace.TraceEvent;

/** A simulated cluster and the app's model of it, on virtual time and on the test's own thread. */
public final class WatchedWorld {
    private static final long TICK_MS = 50;
    private static final long MARKET_MS = 1_000;

    private final World world;
    private final SimulatedHost host;
    private final FeedBuffer buffer = new FeedBuffer();
    private final ClusterModel model = new ClusterModel();
    private ClusterView view = ClusterView.EMPTY;
    private Set<Uid> unheard = Set.of();
    private int asking;

    /** Creates a world without nodes. Its nodes will have disks. */
    public WatchedWorld(long seed) {
        this(seed, "machine-0");
    }

    /** Creates a world whose app runs on this machine, which nodes may share. */
    public WatchedWorld(long seed, String machine) {
        this(seed, machine, WorldSettings.DEFAULTS.withLasting(true));
    }

    /** Creates a world with other settings, such as those of an event. */
    public WatchedWorld(long seed, String machine, WorldSettings settings) {
        this(new World(seed, settings), machine);
        world.network().withoutDetours(); // The app's own simulation has none either.
        world.traces(event -> {
            if (!unheard.contains(event.node())) {
                buffer.events(List.of(event), 0);
            }
        });
        world.traceMessages();
    }

    /** Opens a further app, which gets no events. The caller lets time pass, and calls {@link #tick}. */
    public WatchedWorld(World world, String machine) {
        this.world = world;
        host = world.network().newHost("window", machine);
        ClusterWatcher watcher = new ClusterWatcher(
                host,
                (self, listener) -> {
                    LinkLayer links = new LinkLayer(host, self, world.settings().cluster(), listener);
                    host.start(links);
                    return links;
                },
                new Listener(),
                false);
        host.execute(watcher::start);
    }

    public World world() {
        return world;
    }

    /** Returns the view of the last tick. */
    public ClusterView view() {
        return view;
    }

    public SimulatedHost host() {
        return host;
    }

    /** Drops the events of the nodes that cannot reach the app. The network takes care of their statuses. */
    public void missEventsOf(Set<Uid> nodes) {
        unheard = nodes;
    }

    /** Asks for the auctions and the ring once a second, as the app does. */
    public void pollMarket(AuctionClient client) {
        if (asking == 0) {
            asking = 2;
            client.list()
                    .whenComplete(
                            (list, failure) -> answered(list, buffer.market().status(), failure));
            client.status()
                    .whenComplete((status, failure) -> answered(buffer.market().list(), status, failure));
        }
        host.schedule(MARKET_MS, () -> pollMarket(client));
    }

    private void answered(AuctionList list, ClusterStatus status, Throwable failure) {
        asking--;
        buffer.market(
                failure == null
                        ? new Market(list, status, host.wallClockMs(), "")
                        : buffer.market().withTrouble(failure.getMessage()));
    }

    /** Cuts the power of all nodes, as the app's button does. */
    public void cutPower() {
        for (SimulatedNode node : world.livingNodes()) {
            buffer.poweredOff(node.uid().toString(), host.wallClockMs());
            node.powerOff();
        }
    }

    /** Starts a node again from its disk, as the app's button does. */
    public void restart(SimulatedNode node) {
        buffer.starting(node.uid().toString(), host.wallClockMs());
        world.restart(node, false, true);
    }

    /** Lets time pass, and hands over every tick. */
    public void run(long ms, Consumer<Tick> ticks) {
        for (long done = 0; done < ms; done += TICK_MS) {
            world.run(TICK_MS);
            ticks.accept(tick());
        }
    }

    public Tick tick() {
        FeedFrame frame = buffer.take(host.wallClockMs());
        view = model.absorb(frame);
        return new Tick(view, frame.events(), frame.remembered(), false);
    }

    private final class Listener implements WatchListener {
        @Override
        public void onStatus(NodeRef node, NodeStatus status) {
            buffer.status(status, host.wallClockMs());
        }

        @Override
        public void onTraces(NodeRef node, List<TraceEvent> events, long dropped) {
            // The world reports all events itself.
        }

        @Override
        public void onLost(NodeRef node, DownCause cause) {
            buffer.lost(node.uid().toString(), node.incarnation(), cause, host.wallClockMs());
        }
    }
}
