package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Enrolment;
import org.gavel.node.client.event.PhotoHandover;
import org.gavel.node.server.api.DownedNode;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.context.StoredDoubt;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.InjectedFault.Kind;

/** A simulated cluster with running auctions, which causes faults and knows their true effect. */
final class FaultyCluster {
    static final long FOR_MS = InjectedFault.DURATION_MS_MAX;
    static final String OF_THE_APP = "pc-1";

    /** The clusters that people use. */
    enum Shape {
        DEMO(7, 1, "lamp"),
        LAB(12, 3, "lamp", "violin"),
        EVENT(3, 3, "lamp", "violin");

        private final int nodes;
        private final int machines;
        private final List<String> items;

        Shape(int nodes, int machines, String... items) {
            this.nodes = nodes;
            this.machines = machines;
            this.items = List.of(items);
        }
    }

    /** What can happen next. Those from {@link #PARTITION} on need a network without faults. */
    enum Fault {
        RESTART,
        KILL,
        KEEP_DOWN,
        DAMAGE,
        SHUT_DOWN,
        POWER_OFF,
        POWER_CUT,
        FREEZE,
        PARTITION,
        MUTE,
        DEAFEN,
        ISOLATE,
        LOSS,
        DELAY,
        UNPLUG
    }

    /** A partition is twice as likely as each other fault. */
    private static final List<Fault> DRAWN = Stream.concat(Stream.of(Fault.values()), Stream.of(Fault.PARTITION))
            .sorted()
            .toList();

    final WatchedWorld watched;
    final World world;
    final List<String> auctions = new ArrayList<>();
    final List<String> history = new ArrayList<>();

    /** These are processes, so a restarted node is in none of them. */
    private final Map<SimulatedNode, InjectedFault> injected = new HashMap<>();

    private final Map<SimulatedNode, Long> frozenUntilMs = new HashMap<>();

    /** The machine whose cable is pulled, or an empty string. No node reports this fault. */
    private String unplugged = "";

    private final Map<SimulatedNode, SimulatedHost> supervisors = new HashMap<>();
    private final List<Uid> damaged = new ArrayList<>();
    private long changedMs;

    FaultyCluster(Shape shape, long seed) {
        WorldSettings settings = WorldSettings.DEFAULTS.withLasting(true).withRecentEvents(0);
        watched = new WatchedWorld(
                seed, OF_THE_APP, shape == Shape.EVENT ? settings.asEvent().withFounders(1) : settings);
        world = watched.world();
        world.clientTimeoutMs(15_000);
        world.network()
                .cutWhen((from, to) ->
                        isUnplugged(from.process().host(), to.process().host()));
        SplittableRandom ids = new SplittableRandom(seed);
        for (int i = 0; i < shape.nodes; i++) {
            Uid uid = new Uid(ids.nextLong() | 1);
            String machine = "pc-" + (i % shape.machines + 1);
            if (shape == Shape.EVENT) {
                enrol(uid, machine, i == 0 ? ComputerRole.CREATING : ComputerRole.JOINING);
            } else {
                world.startNode(uid, machine);
            }
        }
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
        SimulatedClient seller = world.newClientOn("sela", OF_THE_APP);
        shape.items.forEach(
                item -> auctions.add(await(seller.start(item, FOR_MS)).auctionId()));
        watched.pollMarket(seller.client());
        watched.run(4_000, tick -> {});
    }

    private void enrol(Uid node, String machine, ComputerRole role) {
        world.letNodesBootstrap(role == ComputerRole.CREATING);
        world.nameComputer(machine, node);
        world.startNode(node, machine);
        SimulatedClient service = world.newClientOn("", machine);
        AuctionHouse house = new ConfinedClient(service.host()::execute, service.client(), "closed");
        Enrolment enrolment = new Enrolment(
                node, Computer.Platform.LINUX, List.of(node), role, "Fair", "€", new PhotoHandover(null, null));
        while (enrolment.role() != ComputerRole.MEMBER) {
            world.run(2_000);
            await(enrolment.check(house));
        }
    }

    private <T> T await(CompletableFuture<T> call) {
        assertThat(world.runUntil(call::isDone, 60_000)).isTrue();
        return call.join();
    }

    // ---------------------------------------------------------------- faults

    /** Causes or ends one fault. Most faults hit the first auction, so that it often loses its quorum. */
    void next(Random random) {
        List<SimulatedNode> victims = victims(random);
        cause(victims.isEmpty() ? Fault.RESTART : DRAWN.get(random.nextInt(DRAWN.size())), victims, random);
    }

    void cause(Fault fault, Random random) {
        cause(fault, victims(random), random);
    }

    private void cause(Fault fault, List<SimulatedNode> victims, Random random) {
        List<Uid> side = uids(victims);
        List<Uid> others = others(side);

        // The app cuts only the power of its own nodes, which no cable hides from it.
        if (fault.compareTo(Fault.PARTITION) >= 0 && !isNetworkWhole()
                || fault == Fault.POWER_CUT && !unplugged.isEmpty()) {
            heal();
            return;
        }
        switch (fault) {
            case RESTART ->
                restart(world.nodes().stream()
                        .filter(node -> random.nextInt(4) > 0)
                        .toList());
            case KILL -> stop("kill", victims, SimulatedNode::kill);
            case KEEP_DOWN -> keepDown(victims);
            case DAMAGE -> {
                stop("kill", victims, SimulatedNode::kill);
                // One damaged disk always leaves a remedy that loses nothing. OneAccountTest damages more.
                if (damaged.isEmpty()) {
                    damage(victims.get(0), random.nextBoolean());
                    world.in(
                            1_000,
                            () -> restart(victims.subList(0, 1).stream()
                                    .filter(world.nodes()::contains)
                                    .toList()));
                }
            }
            case SHUT_DOWN -> stop("shut down", victims, SimulatedNode::terminate);
            case POWER_OFF -> stop("power off", victims, SimulatedNode::powerOff);
            case POWER_CUT -> cutPower();
            case FREEZE -> freeze(victims, 3_000 + random.nextInt(22_000));
            case PARTITION -> inject("cut off", side, FaultPlans.partition(List.of(side, others), FOR_MS));
            case MUTE -> inject("mute", side, FaultPlans.oneWay(side, others, FOR_MS));
            case DEAFEN -> inject("deafen", side, FaultPlans.oneWay(others, side, FOR_MS));
            case ISOLATE -> inject("isolate", side, FaultPlans.each(side, InjectedFault.of(Kind.ISOLATE, FOR_MS)));
            case LOSS -> inject("loss at", side, FaultPlans.loss(side, 10 + random.nextInt(20), FOR_MS));
            case DELAY -> inject("delay at", side, FaultPlans.delay(side, 100, 50 + random.nextInt(300), FOR_MS));
            case UNPLUG -> unplug(victims.get(0).machine());
        }
    }

    private List<SimulatedNode> victims(Random random) {
        List<SimulatedNode> running =
                new ArrayList<>(world.nodes().stream().filter(this::works).toList());
        Collections.shuffle(running, random);
        switch (random.nextInt(6)) {
            case 0 -> running.sort(Comparator.comparing(node -> !node.inside().isManager()));
            case 1 -> {
                return running.stream()
                        .filter(node -> node.machine().equals(running.get(0).machine()))
                        .limit(4)
                        .toList();
            }
            default ->
                running.sort(Comparator.comparing(
                        node -> replica(node, auctions.get(0)).isEmpty()));
        }
        return running.stream().limit(1 + random.nextInt(3)).toList();
    }

    static List<Uid> uids(List<SimulatedNode> nodes) {
        return nodes.stream().map(SimulatedNode::uid).toList();
    }

    List<Uid> others(List<Uid> side) {
        return uids(world.nodes()).stream().filter(node -> !side.contains(node)).toList();
    }

    void stop(String what, List<SimulatedNode> victims, Consumer<SimulatedNode> how) {
        victims.forEach(how);
        note(what + " " + SimulatedNode.names(victims));
    }

    void keepDown(List<SimulatedNode> victims) {
        victims.forEach(node -> node.inject(InjectedFault.of(Kind.KEEP_DOWN, FOR_MS)));
        world.run(100);
        stop("kill and keep down", victims, node -> {
            SimulatedHost host = world.network().newHost("supervisor", node.machine());
            DownedNode standIn =
                    new DownedNode(host, world.settings().cluster(), node.uid(), node.name(), FOR_MS, () -> {});
            host.start(standIn.receiver());
            host.execute(standIn::announce);
            supervisors.put(node, host);
        });
    }

    /**
     * Makes the folder of a stopped node doubtful, as its next start would. The auctions' logs may be unreadable too.
     */
    void damage(SimulatedNode node, boolean losesAuctions) {
        damaged.add(node.uid());
        if (losesAuctions) {
            List.copyOf(node.host().storedGroups()).stream()
                    .filter(group -> group != Links.RING_GROUP)
                    .forEach(node.host()::loseLog);
        }
        StoredDoubt.raise(node.host().diskContents(), false, () -> {});
        note((losesAuctions ? "destroy the auctions' logs of " : "damage ") + node.name());
    }

    void cutPower() {
        watched.cutPower();
        note("power cut");
    }

    void freeze(List<SimulatedNode> victims, long ms) {
        victims.forEach(node -> frozenUntilMs.put(node, world.nowMs() + ms));
        stop("freeze for " + ms + " ms", victims, node -> node.inject(InjectedFault.of(Kind.PAUSE, ms)));
        world.in(ms, () -> note("a freeze ends"));
    }

    void inject(String what, List<Uid> side, Map<Uid, InjectedFault> plan) {
        world.nodes().stream()
                .filter(node -> works(node) && plan.containsKey(node.uid()))
                .forEach(node -> {
                    injected.put(node, plan.get(node.uid()));
                    node.inject(plan.get(node.uid()));
                });
        note(what + " " + side.stream().map(world::nameOf).toList());
    }

    void unplug(String machine) {
        unplugged = machine;
        note("unplug " + machine);
    }

    /** Ends whatever hides these nodes from the app. */
    void reconnect(List<SimulatedNode> nodes) {
        if (nodes.stream().anyMatch(this::isHidden)) {
            unplug("");
        }
        stop(
                "reconnect",
                nodes.stream()
                        .filter(node -> node.isAlive() && has(node, Kind.ISOLATE))
                        .toList(),
                node -> {
                    injected.remove(node);
                    node.inject(InjectedFault.HEAL);
                });
    }

    void heal() {
        world.livingNodes().stream().filter(injected::containsKey).forEach(node -> node.inject(InjectedFault.HEAL));
        injected.clear();
        unplugged = "";
        note("heal");
    }

    /** The app starts the nodes that it can reach. Somebody else starts the others. */
    void restart(List<SimulatedNode> nodes) {
        stop("restart", nodes.stream().filter(node -> !node.isAlive()).toList(), node -> {
            Optional.ofNullable(supervisors.remove(node)).ifPresent(SimulatedHost::crash);
            if (isHidden(node) && watched.view().power().of(node.uid()) != NodePower.OFF) {
                world.restart(node, false, true);
            } else {
                watched.restart(node);
            }
        });
    }

    private void note(String what) {
        changedMs = world.nowMs();
        history.add(changedMs + " ms: " + what);
        watched.missEventsOf(Set.copyOf(uids(world.nodes().stream()
                .filter(node -> isHidden(node) || has(node, Kind.ISOLATE))
                .toList())));
    }

    // ---------------------------------------------------------------- the truth

    long changedMs() {
        return changedMs;
    }

    SimulatedNode node(Uid uid) {
        return world.node(world.nameOf(uid));
    }

    /** Finds a node by the name in a piece of advice, which may add its machine, or be that of its computer. */
    SimulatedNode named(String name) {
        return name.startsWith("Desk ")
                ? world.nodes().get(Integer.parseInt(name.substring("Desk ".length())) - 1)
                : world.node(name.replaceAll(" \\(.*", ""));
    }

    /** Somebody who comes late cannot know of voters or damage that only the nodes out of reach know of. */
    boolean isPlainToSee(String auctionId) {
        ToLongFunction<SimulatedNode> configuration = node -> replica(node, auctionId)
                .map(ReplicatedGroup::latestConfiguration)
                .map(Configuration::index)
                .orElse(-1L);
        long latest = world.nodes().stream().mapToLong(configuration).max().orElseThrow();
        List<SimulatedNode> working = world.nodes().stream().filter(this::works).toList();
        return !hasUnseenDamage()
                && working.stream()
                        .anyMatch(node -> configuration.applyAsLong(node) == latest
                                && working.stream().allMatch(other -> canTalk(node, other)));
    }

    /** Nobody can know what is on the disk of a node that is off. */
    boolean hasUnseenDamage() {
        return damaged.stream().map(this::node).anyMatch(node -> !works(node));
    }

    boolean hasPulledCable() {
        return !unplugged.isEmpty();
    }

    boolean isNetworkWhole() {
        return injected.isEmpty() && unplugged.isEmpty();
    }

    /** Returns whether the node runs, and is neither frozen nor isolated. */
    boolean works(SimulatedNode node) {
        return node.isAlive() && frozenUntilMs.getOrDefault(node, 0L) <= world.nowMs() && !has(node, Kind.ISOLATE);
    }

    boolean isHidden(SimulatedNode node) {
        return isUnplugged(node.machine(), OF_THE_APP);
    }

    /** Bidders have machines of their own, which reach both sides. */
    private boolean isUnplugged(String one, String other) {
        return one.startsWith("pc-") && other.startsWith("pc-") && one.equals(unplugged) != other.equals(unplugged);
    }

    private boolean has(SimulatedNode node, Kind kind) {
        return injected.containsKey(node) && injected.get(node).kind() == kind;
    }

    boolean canTalk(SimulatedNode one, SimulatedNode other) {
        return works(one)
                && works(other)
                && !blocks(one, other)
                && !blocks(other, one)
                && !isUnplugged(one.machine(), other.machine());
    }

    private boolean blocks(SimulatedNode one, SimulatedNode other) {
        return injected.containsKey(one) && injected.get(one).peers().contains(other.uid());
    }

    /** Returns a node's replica of an auction, or of the ring for an empty ID. */
    static Optional<ReplicatedGroup> replica(SimulatedNode node, String auctionId) {
        return auctionId.isEmpty()
                ? Optional.ofNullable(node.inside().ringGroup())
                : node.inside().auction(auctionId).map(AuctionGroup::group);
    }

    /** Returns the leader that can commit now. */
    Optional<SimulatedNode> leader(String auctionId) {
        return world.livingNodes().stream()
                .filter(node -> replica(node, auctionId)
                        .filter(ReplicatedGroup::isServing)
                        .isPresent())
                .filter(node -> votes(node, auctionId).isReached())
                .findFirst();
    }

    /** Counts the acceptors that would store this leader's next entry. */
    Quorum.Tally<Acceptor> votes(SimulatedNode leader, String auctionId) {
        ReplicatedGroup log = replica(leader, auctionId).orElseThrow();
        return Quorum.majority(log.committedConfiguration().acceptors(), acceptor -> {
            SimulatedNode voter = node(acceptor.node().uid());
            return canTalk(leader, voter)
                    && replica(voter, auctionId)
                            .filter(own -> own.logId() == acceptor.logId() && own.promisedEpoch() <= log.epoch())
                            .isPresent();
        });
    }
}
