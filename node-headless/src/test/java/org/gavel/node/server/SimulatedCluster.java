package org.gavel.node.server;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.gavel.node.catalogue.ItemCatalogue;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.context.NodeControl;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.replication.ReplicatedGroup;

/** A whole cluster of production nodes and clients on the simulated network, driven by a test. */
final class SimulatedCluster {
    static final String NAME = "lab";
    private static final String[] NAMES = {"amber", "birch", "cedar", "delta", "ember", "fjord", "grove", "haven", "iris", "jade", "kelp", "larch"};

    /** One node and the machine it runs on. */
    static final class Running {
        final SimulatedHost host;
        final ServerNode node;
        final List<String> refusals = new ArrayList<>();
        final List<String> otherVersions = new ArrayList<>();
        boolean servesPhones = true;
        Runnable onRingChanged = () -> { };

        Running(SimulatedHost host, NodeSettings settings, List<Item> items, long startLagMs) {
            this.host = host;
            node = new ServerNode(settings, host, items, new NodeControl() {
                @Override
                public void kill() {
                    host.crash();
                }

                @Override
                public void pause(long ms) {
                    host.pause(ms);
                }

                @Override
                public void onRingChanged() {
                    onRingChanged.run();
                }

                @Override
                public boolean servesPhones() {
                    return servesPhones;
                }

                @Override
                public void onRefused(String sentence) {
                    refusals.add(sentence);
                }

                @Override
                public void onIncompatibleVersion(String sentence) {
                    otherVersions.add(sentence);
                }
            });
            host.traceTo(node::onTrace);
            host.start(node.receiver());
            host.execute(startLagMs == 0 ? node::start : () -> host.schedule(startLagMs, node::start));
        }

        Uid uid() {
            return node.self().uid();
        }

        boolean isMember() {
            return host.isAlive() && node.membership().phase() == Membership.Phase.MEMBER;
        }
    }

    /** A client that keeps every event of every auction it follows. */
    static final class Bidder {
        final SimulatedHost host;
        final AuctionClient client;
        final Map<String, List<AuctionEvent>> events = new LinkedHashMap<>();
        final List<String> notices = new ArrayList<>();

        Bidder(SimulatedHost host, Uid uid, String name) {
            this(host, uid, name, 0);
        }

        Bidder(SimulatedHost host, Uid uid, String name, long timeoutMs) {
            this.host = host;
            client = new AuctionClient(host, ClientSettings.defaults(NAME, uid, name).withTimeoutMs(timeoutMs),
                (self, listener) -> {
                    LinkLayer links = new LinkLayer(host, self, NAME, listener);
                    host.start(links);
                    return links;
                });
        }

        AuctionListener listener(String auctionId) {
            List<AuctionEvent> seen = events.computeIfAbsent(auctionId, id -> new ArrayList<>());
            return new AuctionListener() {
                @Override
                public void onEvent(AuctionEvent event) {
                    seen.add(event);
                }

                @Override
                public void onNotice(NoticeKind kind, String sentence) {
                    notices.add(kind.name().toLowerCase(Locale.ROOT) +  ": " + sentence);
                }
            };
        }
    }

    final SimulatedNetwork net;
    private String machine;
    private int minFollowers = NodeSettings.MIN_FOLLOWERS;
    private long heartbeatMs = NodeSettings.HEARTBEAT_MS;
    private boolean crashHints = true;
    private boolean bootstraps = true;
    private String eventTitle;
    private boolean lasting;
    private int founders = NodeSettings.FOUNDERS;
    private long startLagMs;
    private List<Item> items = ItemCatalogue.samples().items();
    final List<Running> nodes = new ArrayList<>();

    SimulatedCluster(long seed) {
        net = new SimulatedNetwork(seed);
        net.keepTraces(120);
        net.withoutDetours(); // A test cuts a link to keep two nodes apart.
    }

    /** All nodes from now on are processes of one machine, and see each other's end. */
    SimulatedCluster onOneMachine() {
        machine = "lab-1";
        return this;
    }

    /** Makes the nodes that start afterwards processes of this machine. */
    SimulatedCluster onMachine(String name) {
        machine = name;
        return this;
    }

    /** What all nodes from now on bring along. */
    SimulatedCluster items(List<Item> catalogue) {
        items = catalogue;
        return this;
    }

    /** The nodes keep what they know on a disk, and everybody knows that they do. */
    SimulatedCluster lasting() {
        lasting = true;
        return this;
    }

    /** Makes the nodes that start afterwards receive datagrams for this long before they read their data folders. */
    SimulatedCluster startLagMs(long ms) {
        startLagMs = ms;
        return this;
    }

    /** Sets {@code --heartbeat} for the nodes that start afterwards. */
    SimulatedCluster heartbeatMs(long ms) {
        heartbeatMs = ms;
        return this;
    }

    /** What {@code --min-followers} says for all nodes from now on. */
    SimulatedCluster minFollowers(int followers) {
        minFollowers = followers;
        return this;
    }

    /** All nodes from now on are started with {@code --no-crash-hints}. */
    SimulatedCluster withoutCrashHints() {
        crashHints = false;
        return this;
    }

    /** Makes the nodes that start afterwards part of a hosted event, whose ring they may or may not bootstrap. */
    SimulatedCluster ofEvent(String title, boolean mayBootstrap) {
        eventTitle = title;
        bootstraps = mayBootstrap;
        return this;
    }

    /** Sets {@code --founders} for the nodes that start afterwards. */
    SimulatedCluster founders(int members) {
        founders = members;
        return this;
    }

    /** Starts nodes with uids 0x1000.., 0x2000.. and so on. */
    SimulatedCluster start(int count) {
        for (int i = 0; i < count; i++) {
            startNode(count > 15 ? 0x0100L * (nodes.size() + 1) << 48 : 0x1000L * (nodes.size() + 1) << 48);
        }
        return this;
    }

    Running startNode(long uid) {
        String name = NAMES[nodes.size() % NAMES.length] + (nodes.size() < NAMES.length ? "" : "-" + nodes.size() / NAMES.length);
        SimulatedHost host = machine == null ? net.newHost(name) : net.newHost(name, machine);
        Running running = new Running(host, settings(host, uid, name), items, startLagMs);
        nodes.add(running);
        return running;
    }

    /** The node's process starts again on its machine, with its uid and without its memory. */
    Running restart(Running ended) {
        return restart(ended, false);
    }

    /** A new node on that machine takes the port that the ended one had, as the first that is free. */
    Running startOnThePortOf(Running ended, long uid) {
        SimulatedHost host = net.restart(ended.host, true, false);
        Running running = new Running(host, settings(host, uid, "heir"), items, startLagMs);
        nodes.set(nodes.indexOf(ended), running);
        return running;
    }

    /** The same with what its store had completed. */
    Running restartWithDisk(Running ended) {
        return restart(ended, true);
    }

    /** For so long these are off, all at once; they come back with their disks, in the order of the list. */
    void losePower(List<Running> some, long ms) {
        List<Running> off = List.copyOf(some);
        off.forEach(n -> n.host.powerOff());
        run(ms);
        off.forEach(this::restartWithDisk);
    }

    private Running restart(Running ended, boolean withDisk) {
        SimulatedHost host = net.restart(ended.host, false, withDisk && lasting);
        Running running = new Running(host, settings(host, ended.uid().value(), ended.node.self().name()), items, startLagMs);
        nodes.set(nodes.indexOf(ended), running);
        return running;
    }

    private NodeSettings settings(SimulatedHost host, long uid, String name) {
        return new NodeSettings(NAME, new Uid(uid), PersistentState.incarnation(host.store(), host.wallClockMs()), name, lasting ? host.process() : host.process().at(0), heartbeatMs, minFollowers,
            founders, 0, true, crashHints, bootstraps, eventTitle, eventTitle != null);
    }

    Bidder bidder(String name) {
        SimulatedHost host = net.newHost(name);
        return new Bidder(host, new Uid(0xB1DD_0000_0000_0000L + name.hashCode()), name);
    }

    // ---------------------------------------------------------------- looking

    List<Running> alive() {
        return nodes.stream().filter(n -> n.host.isAlive()).toList();
    }

    /** All living nodes are members of one view with one INM. */
    boolean isSettled() {
        List<Running> alive = alive();
        return alive.stream().allMatch(Running::isMember)
            && alive.stream().map(n -> n.node.ring().state().view().id()).distinct().count() == 1
            && alive.get(0).node.ring().state().view().members().size() == alive.size()
            && alive.stream().allMatch(n -> n.node.ring().leader() != null)
            && alive.stream().map(n -> n.node.ring().leader().uid()).distinct().count() == 1;
    }

    void settle() {
        await("all living nodes in one view with one INM", this::isSettled, 40_000);
    }

    Running inm() {
        return alive().stream().filter(n -> n.node.isManager() && !n.node.ring().isPaused()).findFirst().orElse(null);
    }

    Running active(String auctionId) {
        return alive().stream().filter(n -> n.node.auctions().byAuctionId(auctionId) != null && n.node.auctions().byAuctionId(auctionId).isAuctioneer())
            .findFirst().orElse(null);
    }

    List<Running> followers(String auctionId) {
        return alive().stream().filter(n -> n.node.auctions().byAuctionId(auctionId) != null && !n.node.auctions().byAuctionId(auctionId).isAuctioneer()).toList();
    }

    AuctionGroup group(Running node, String auctionId) {
        return node.node.auctions().byAuctionId(auctionId);
    }

    /** Nodes whose very log counts as an acceptor for the present active and holds all that it holds. */
    List<Running> copies(String auctionId) {
        Running active = active(auctionId);
        if (active == null) {
            return List.of();
        }
        ReplicatedGroup leading = group(active, auctionId).group();
        return alive().stream().filter(n -> group(n, auctionId) != null
            && leading.committedConfiguration().contains(n.uid(), group(n, auctionId).group().logId())
            && group(n, auctionId).group().lastIndex() == leading.lastIndex()).toList();
    }

    /** 1 + 3, with a whole copy at each of the three acceptors. */
    boolean isWhole(String auctionId) {
        return active(auctionId) != null && followers(auctionId).size() == 3 && copies(auctionId).size() == 3;
    }

    List<Running> idle() {
        return alive().stream().filter(n -> !n.node.isManager() && n.node.auctions().current() == null).toList();
    }

    // ---------------------------------------------------------------- driving

    void run(long ms) {
        net.run(ms);
    }

    void await(String what, BooleanSupplier condition, long maxMs) {
        if (!net.runUntil(condition, maxMs)) {
            throw new AssertionError("not within " + maxMs + " ms of simulated time: " + what + "\n" + this + "\n" + net.describe());
        }
    }

    <T> T await(String what, CompletableFuture<T> future, long maxMs) {
        await(what, future::isDone, maxMs);
        return future.join();
    }

    StartResult startAuction(Bidder seller, String itemId, long durationMs) {
        return await("the start of " + itemId, seller.client.start(StartRequest.of(itemId, durationMs)), 30_000);
    }

    void join(Bidder bidder, String auctionId) {
        await(auctionId + " joined", bidder.client.join(auctionId, bidder.listener(auctionId)), 30_000);
    }

    /** The least that the next bid must be. */
    long minimumCents(String auctionId) {
        return group(active(auctionId), auctionId).machine().state().standing().minimumCents();
    }

    BidResult bid(Bidder bidder, String auctionId, long cents) {
        return await("the answer to a bid of " + cents, bidder.client.bid(auctionId, cents, ""), 60_000);
    }

    CompletableFuture<StartResult> start(String seller, String itemId) {
        return bidder(seller).client.start(StartRequest.of(itemId, 600_000));
    }

    /** Why it was refused. */
    String refusal(CompletableFuture<?> future) {
        await("an answer", future::isDone, 20_000);
        try {
            future.join();
            throw new AssertionError("it was not refused");
        } catch (CompletionException e) {
            return e.getCause().getMessage();
        }
    }

    void loseTheInm() {
        inm().host.crash();
        await("another INM", () -> inm() != null, 1_500);
    }

    /** The ring's, as the INM has it. */
    RingState state() {
        return inm().node.ring().state();
    }

    DirectoryEntry auction(String auctionId) {
        return state().directory().auction(auctionId).orElseThrow();
    }

    /** So many nodes, one of which sells a lamp to this bidder, with a whole copy at each acceptor. */
    void sellLamp(int count, long durationMs, Bidder bidder) {
        start(count).settle();
        String auctionId = startAuction(bidder("sela"), "lamp", durationMs).auctionId();
        join(bidder, auctionId);
        await("a whole copy at each acceptor", () -> copies(auctionId).size() == 3, 10_000);
    }

    private static List<NodeRef> acceptors(AuctionGroup group) {
        return group.group().latestConfiguration() == null ? List.of() : group.group().latestConfiguration().acceptors().stream().map(a -> a.node()).toList();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Running n : nodes) {
            NodeRef leader = n.node.ring() == null ? null : n.node.ring().leader();
            AuctionGroup group = n.node.auctions().current();
            text.append(n.node.self()).append(n.host.isAlive() ? "" : " DEAD").append(' ').append(n.node.membership().phase())
                .append(" view ").append(n.node.ring() == null || n.node.ring().state().view() == null ? "-" : n.node.ring().state().view().id())
                .append(" inm ").append(leader).append(n.node.isManager() ? " (self)" : "")
                .append(group == null ? "" : " " + group.auctionId() + " active " + group.auctioneer() + " members " + group.members() + " living " + group.livingMembers()
                    + " " + group.group().status().role() + " epoch " + group.group().epoch() + " committed " + group.group().committedIndex()
                    + " of " + group.group().lastIndex() + " acceptors " + acceptors(group))
                .append(" watches ").append(n.node.context().health().monitored())
                .append(n.node.isManager() ? " ring's copies " + n.node.ring().group().status().holders() : "").append('\n');
        }
        return text.toString();
    }
}
