package org.gavel.node.verification.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.simulation.DiskImage;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.Acceptor;

/**
 * A whole cluster in one thread: production {@code ServerNode}s and {@code AuctionClient}s on a simulated LAN with a clock of its own, from a seed. Nothing
 * happens until it is driven ({@link #step}, {@link #run}, {@link #runUntil}); two worlds driven alike from one seed are equal in every event.
 * <p>For the campaign ({@code simulate}), for tests, and for the window's simulated feed. Single-threaded: whoever embeds it calls it from one thread. Times
 * are simulated; ms unless they say otherwise.
 */
public final class World {
    private static final String[] NAMES = {"amber", "birch", "cedar", "delta", "ember", "fjord", "grove", "haven", "iris", "jade", "kelp", "larch"};
    private static final long CLIENT_UIDS = 0xB1DD_0000_0000_0000L;

    private final WorldSettings settings;
    private final SimulatedNetwork network;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    /** Every start of every node. */
    private final Map<SimulatedHost, SimulatedNode> byHost = new IdentityHashMap<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final List<OperationObserver> observers = new ArrayList<>();
    private final List<Consumer<SimulatedNode>> onStart = new ArrayList<>();
    private Function<Host, StoreExecutor> database = host -> null;
    private long operations;
    private long notes;
    private long clientTimeoutMs;
    private long startLagMs;
    private boolean nodesBootstrap = true;
    private boolean fixedVoters = true;
    private boolean mayDiverge;
    private final Map<String, Uid> computers = new HashMap<>();

    public World(long seed) {
        this(seed, WorldSettings.DEFAULTS);
    }

    public World(long seed, WorldSettings settings) {
        this.settings = settings;
        network = new SimulatedNetwork(seed);
        network.keepTraces(settings.recentEvents());
    }

    public WorldSettings settings() {
        return settings;
    }

    /** The LAN below: hooks at sends and traces, trace hash, single hosts. */
    public SimulatedNetwork network() {
        return network;
    }

    // ---------------------------------------------------------------- who is in it

    /** Gives this external catalogue to the nodes that start from now on; a node whose executor is null has none. */
    public void connect(Function<Host, StoreExecutor> catalogue) {
        database = catalogue;
    }

    /** Starts {@code count} nodes, each on a machine of its own, with uids 0x0100.., 0x0200.. in the order of their names. */
    public World startNodes(int count) {
        for (int i = 0; i < count; i++) {
            startNode(new Uid(0x0100L * (nodes.size() + 1) << 48));
        }
        return this;
    }

    /** Starts a node on a machine of its own, under the next name. */
    public SimulatedNode startNode(Uid uid) {
        return startNode(uid, SimulatedNode.OWN_MACHINE + nextName());
    }

    /** The same on a machine that it may share: processes of one machine see each other's end, and know it for certain. */
    public SimulatedNode startNode(Uid uid, String machine) {
        String name = nextName();
        SimulatedHost host = network.newHost(name, machine);
        return add(host, uid, name, -1, host.process());
    }

    private String nextName() {
        int number = nodes.size();
        return NAMES[number % NAMES.length] + (number < NAMES.length ? "" : "-" + number / NAMES.length);
    }

    /**
     * An ended node's process starts again at its place, with its uid. With neither its port nor its disk its machine was set up anew: it has no data directory, and
     * so nothing outlives it.
     *
     * @param sameAddress whether it gets its old port back
     * @param withDisk    whether it finds what its store had completed, if nodes have disks at all
     */
    public SimulatedNode restart(SimulatedNode ended, boolean sameAddress, boolean withDisk) {
        int place = nodes.indexOf(ended);
        if (place < 0) {
            throw new IllegalArgumentException(ended + " was already restarted; restart its latest incarnation instead");
        }
        SimulatedHost host = network.restart(ended.host(), sameAddress, withDisk && ended.self().process().isLasting());
        return add(host, ended.uid(), ended.name(), place, sameAddress || withDisk ? host.process() : host.process().at(0));
    }

    /** Starts an ended node's process again with its disk, but with a new node ID, as after the loss of {@code node.json}. */
    public SimulatedNode restartAs(SimulatedNode ended, Uid uid) {
        SimulatedHost host = network.restart(ended.host(), true, true);
        return add(host, uid, ended.name(), nodes.indexOf(ended), host.process());
    }

    /** Starts a node on another machine with a copy of a node's disk, which nothing marks as a copy. */
    public SimulatedNode startCopy(SimulatedNode original, DiskImage disk, String machine) {
        SimulatedHost host = network.newHost(original.name(), machine);
        host.restoreDisk(disk);
        return add(host, original.uid(), original.name(), -1, host.process().at(original.self().process().home()));
    }

    /** Tells the nodes that start on this machine from now on which computer of their event it is. */
    public void nameComputer(String machine, Uid computer) {
        computers.put(machine, computer);
    }

    Uid computerOf(String machine) {
        return computers.getOrDefault(machine, Uid.NOBODY);
    }

    /** Notes a fault after which two quorums may commit different entries, such as a rollback that no node can detect. */
    public void allowTwoHistories() {
        mayDiverge = true;
    }

    public boolean mayHaveTwoHistories() {
        return mayDiverge;
    }

    private SimulatedNode add(SimulatedHost host, Uid uid, String name, int place, ProcessIdentity process) {
        SimulatedNode node = new SimulatedNode(host, new NodeSettings(settings.cluster(), uid, PersistentState.incarnation(host.store(), host.wallClockMs()), name,
            settings.lasting() ? process : process.at(0), settings.heartbeatMs(),
            NodeSettings.MIN_FOLLOWERS, settings.founders(), settings.extendWindowMs(), true, true, nodesBootstrap, settings.eventTitle(),
            fixedVoters && settings.eventTitle() != null), this,
            database.apply(host), startLagMs);
        byHost.put(host, node);
        onStart.forEach(listener -> listener.accept(node));
        if (place < 0) {
            nodes.add(node);
        } else {
            nodes.set(place, node);
        }
        return node;
    }

    /** Makes the nodes that start from now on receive datagrams for this long before they read their disks, as a slow process does. */
    public void startLagMs(long ms) {
        startLagMs = ms;
    }

    /** Sets whether the nodes that start from now on may create a ring, or only join one. */
    public void letNodesBootstrap(boolean allowed) {
        nodesBootstrap = allowed;
    }

    /** Sets whether an event's nodes that start from now on keep their votes, or evict and replace each other as in version 0.4. */
    public void fixVoters(boolean fixed) {
        fixedVoters = fixed;
    }

    /** A client on a machine of its own. */
    public SimulatedClient newClient(String name) {
        return newClient(name, new Uid(CLIENT_UIDS + clients.size() + 1));
    }

    /** A client of somebody who is known under this uid elsewhere, too. */
    public SimulatedClient newClient(String name, Uid uid) {
        return addClient(network.newHost(name), uid);
    }

    /** Starts a client on a machine that it shares with nodes, so that the machine's faults affect it too. */
    public SimulatedClient newClientOn(String name, String machine) {
        return addClient(network.newHost(name, machine), new Uid(CLIENT_UIDS + clients.size() + 1));
    }

    private SimulatedClient addClient(SimulatedHost host, Uid uid) {
        SimulatedClient client = new SimulatedClient(this, host, uid, host.name(), clientTimeoutMs);
        clients.add(client);
        return client;
    }

    /** How long a call of a client made from now on waits for its answer; 0 (default): for ever. */
    public void clientTimeoutMs(long ms) {
        clientTimeoutMs = ms;
    }

    /** A bare machine in this LAN, for whatever else runs on a {@code Host}: a watcher, a hostile sender. */
    public SimulatedHost newHost(String name) {
        return network.newHost(name);
    }

    /** The newest start at each place, in the order of the first starts; some may have ended. */
    public List<SimulatedNode> nodes() {
        return List.copyOf(nodes);
    }

    /** How the node of this uid is called; its short form where there is none. */
    public String nameOf(Uid uid) {
        return nodes.stream().filter(node -> node.uid().equals(uid)).map(SimulatedNode::name).findFirst().orElse(uid.shortForm());
    }

    public List<SimulatedNode> livingNodes() {
        return nodes.stream().filter(SimulatedNode::isAlive).toList();
    }

    public List<SimulatedClient> clients() {
        return List.copyOf(clients);
    }

    /** Returns the node that runs or ran on this host, or null if the host is not a node's. */
    public SimulatedNode nodeOn(SimulatedHost host) {
        return byHost.get(host);
    }

    /** By name; null if there is none. */
    public SimulatedNode node(String name) {
        return nodes.stream().filter(n -> n.name().equals(name)).findFirst().orElse(null);
    }

    /** The living node that serves as INM and reaches its majority, as far as it knows; null if there is none. */
    public SimulatedNode manager() {
        return nodes.stream().filter(n -> n.isAlive() && n.inside().isManager() && !n.inside().isRingPaused()).findFirst().orElse(null);
    }

    /** The living node that serves as the auction's active; null if there is none. */
    public SimulatedNode active(String auctionId) {
        return nodes.stream().filter(n -> n.isAlive() && n.inside().auction(auctionId).filter(AuctionGroup::isAuctioneer).isPresent()).findFirst().orElse(null);
    }

    /** Living nodes that serve the auction and are not its active. */
    public List<SimulatedNode> followers(String auctionId) {
        return nodes.stream().filter(n -> n.isAlive() && n.inside().auction(auctionId).filter(auction -> !auction.isAuctioneer()).isPresent()).toList();
    }

    /** All living nodes are members of one view that names nobody else, and agree on its INM, which serves. Whose later start is a member stays outside. */
    public boolean isSettled() {
        SimulatedNode manager = manager();
        if (manager == null || manager.inside().view() == null) {
            return false;
        }
        List<NodeRef> living = new ArrayList<>();
        for (SimulatedNode node : nodes) {
            if (node.isAlive() && !hasLaterStart(node, manager.inside().view())) {
                living.add(node.self());
                boolean agrees = node.inside().isMember() && node.inside().view() != null && node.inside().inm() != null
                    && node.inside().view().id().equals(manager.inside().view().id()) && node.inside().inm().sameStart(manager.self());
                if (!agrees) {
                    return false;
                }
            }
        }
        List<NodeRef> members = manager.inside().view().nodes();
        return members.size() == living.size() && living.stream().allMatch(n -> members.stream().anyMatch(m -> m.sameStart(n)));
    }

    private static boolean hasLaterStart(SimulatedNode node, RingView view) {
        return node.inside().isReplaced() && view.member(node.uid()).filter(m -> m.node().incarnation() > node.self().incarnation()).isPresent();
    }

    // ---------------------------------------------------------------- time

    /** Simulated ns since the world's begin. */
    public long nowNs() {
        return network.nowNs();
    }

    public long nowMs() {
        return network.nowNs() / 1_000_000;
    }

    /** One instant: all that is due next; false if nothing ever is. */
    public boolean step() {
        return network.step();
    }

    /** Runs for so much simulated time. */
    public void run(long ms) {
        network.run(ms);
    }

    /** Runs until the condition holds after a step, at most {@code maxMs}; says whether it holds. */
    public boolean runUntil(BooleanSupplier condition, long maxMs) {
        return network.runUntil(condition, maxMs);
    }

    /** Does something to this world {@code ms} from now, as a part of that instant's step. */
    public void in(long ms, Runnable action) {
        network.in(ms, action);
    }

    /** The same at a time since the world's begin; one that is over means now. */
    public void at(long ms, Runnable action) {
        network.in(ms - nowMs(), action);
    }

    // ---------------------------------------------------------------- faults of the network

    /** Loss, duplicates, reordering, delay and crash hints from now on, of every route. */
    public void faults(Faults faults) {
        network.faults(faults);
    }

    public Faults faults() {
        return network.faults();
    }

    /** Nothing from one reaches the other, in this direction only. */
    public void cut(SimulatedHost from, SimulatedHost to) {
        network.cut(from, to);
    }

    /** Nothing passes between the two sides, both ways. */
    public void partition(Collection<SimulatedHost> one, Collection<SimulatedHost> other) {
        network.partition(one, other);
    }

    /** What is sent in this direction arrives {@code ms} from now at the earliest. */
    public void clog(SimulatedHost from, SimulatedHost to, long ms) {
        network.clog(from, to, ms);
    }

    /** Takes back every cut and clog; {@link #faults} stay. */
    public void heal() {
        network.heal();
    }

    // ---------------------------------------------------------------- looking on

    /** Every trace of every node and client, as it happens. */
    public void traces(Consumer<TraceEvent> listener) {
        network.traces(listener);
    }

    /** From now on nodes trace single messages too: for diagrams. */
    public void traceMessages() {
        network.traceMessages();
    }

    /** Called for each start of a node from now on, before it does anything. */
    public void onStart(Consumer<SimulatedNode> listener) {
        onStart.add(listener);
    }

    /** Called after each step once for every start of a node that ran anything in it, also if it ended by that: the place for invariants. */
    public void afterStepOfNode(Consumer<SimulatedNode> check) {
        network.afterStepOfHost(host -> {
            SimulatedNode node = byHost.get(host);
            if (node != null) {
                check.accept(node);
            }
        });
    }

    /** Hears every call of every client, its answer, and what clients are told of their auctions. */
    public void observe(OperationObserver observer) {
        observers.add(observer);
    }

    /** The last traces and faults, oldest first. */
    public List<String> recentEvents() {
        return network.recentTraces();
    }

    /** One line for each node's newest start: where it stands. */
    public List<String> states() {
        List<String> lines = new ArrayList<>();
        for (SimulatedNode node : nodes) {
            NodeStatus status = node.status();
            lines.add(node + " " + status.phase().word() + ", " + status.role() + (status.auctionId().isEmpty() ? "" : " of " + status.auctionId()) + ", view " + status.view()
                + ", manager " + status.inm() + ", ring " + log(status.ringLog()) + (status.auction() == null ? "" : ", auction " + log(status.auction())
                + copies(node)) + directory(node) + (status.suspicions().isEmpty() ? "" : ", suspects " + status.suspicions())
                + (node.refusal().isEmpty() ? "" : ", refused: " + node.refusal()));
        }
        return lines;
    }

    /** Whose copies count, as far as this node knows. */
    private static String copies(SimulatedNode node) {
        StringBuilder text = new StringBuilder();
        for (AuctionGroup auction : node.inside().auctions()) {
            text.append("; ").append(auction.auctionId()).append(" led by ").append(auction.auctioneer());
            auction.group().configurations().forEach(c -> text.append(", acceptors of ").append(c.index()).append(' ')
                .append(c.acceptors().stream().map(Acceptor::node).toList()));
            text.append(", live members ").append(auction.livingMembers());
        }
        return text.toString();
    }

    /** Who serves which auction, as the INM knows it. */
    private static String directory(SimulatedNode node) {
        StringBuilder text = new StringBuilder();
        if (node.inside().isManager()) {
            node.inside().ringState().directory().auctions().stream().filter(a -> !a.freed()).forEach(a -> text.append(", directory: ").append(a.auctionId()).append(' ').append(a.stage())
                .append(" at ").append(a.group().members()).append(", reserved ").append(a.group().reserved()).append(", auctioneer ").append(a.group().activeNode())
                .append(" in epoch ").append(a.group().epoch()));
        }
        return text.toString();
    }

    private static String log(NodeStatus.LogStatus log) {
        return log == null ? "none" : log.role().word() + " in epoch " + log.epoch() + ", committed " + log.commitIndex() + " of " + log.lastIndex()
            + (log.notice().isEmpty() ? "" : " (" + log.notice() + ")");
    }

    List<OperationObserver> observers() {
        return observers;
    }

    long nextOperation() {
        return ++operations;
    }

    String nextNote() {
        return "n" + ++notes;
    }
}
