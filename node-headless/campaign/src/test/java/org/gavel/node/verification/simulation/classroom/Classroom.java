package org.gavel.node.verification.simulation.classroom;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;

/** A simulated class, with one durable node on each laptop, one auction, and a steady bidder. */
final class Classroom {
    /** A run ends this long after its incident, or later if a leader or an answer is still missing. */
    static final long OBSERVED_MS = 15_000;

    private static final long GIVE_UP_MS = 60_000;
    private static final long CHECK_MS = 50;
    private static final String AUCTION = "lamp-1";
    private static final long AUCTION_MS = 3_600_000;

    /** A manager hands its role to a higher ID after three heartbeats. */
    private static final long CALM_MS = 8_000;

    private static final class NeverHappened extends IllegalStateException {
        private static final long serialVersionUID = 1;

        NeverHappened(String what) {
            super("the class never had " + what);
        }
    }

    private final World world;
    private final Conditions conditions;
    private final Random random;
    private final Scorekeeper keeper;
    private long nextCents = 100_000;

    Classroom(Conditions conditions, long seed) {
        this.conditions = conditions;
        world = new World(
                seed,
                WorldSettings.DEFAULTS
                        .withLasting(true)
                        .withFounders(conditions.nodes() / 2 + 1)
                        .withRecentEvents(0));
        world.faults(conditions.network());
        random = new Random(seed);
        keeper = new Scorekeeper(world);
    }

    /** Returns a class without an auction, whose ring has been complete for ten seconds. */
    static Classroom settled(Conditions conditions, long seed) {
        Classroom room = new Classroom(conditions, seed);
        room.startNodes();
        room.require("one ring", room.world::isSettled);
        room.run(10_000);
        return room;
    }

    World world() {
        return world;
    }

    Score play(Incident incident) {
        if (incident != Incident.ALL_START_AT_ONCE) {
            prepare();
        }
        world.nodes().forEach(this::slowDown);
        world.onStart(this::slowDown);
        keeper.countElections();
        if (incident != Incident.ALL_START_AT_ONCE) {
            // The seed alone says where the incident falls between two heartbeats, so that releases can be compared.
            long heartbeatMs = world.settings().heartbeatMs();
            run(CALM_MS + Math.floorMod(random.nextLong(heartbeatMs) - world.nowMs(), heartbeatMs));
            await(keeper::hasLeaders);
        }
        keeper.begin();
        try {
            incident.happenIn(this);
            run(OBSERVED_MS);
            await(keeper::isRecovered);
        } catch (NeverHappened e) {
            // The incident lacks the leader that it would strike, and the score shows for how long.
        }
        return keeper.score(incident.electionsNeeded());
    }

    /** Starts the nodes, the auction and its bidder. */
    void prepare() {
        startNodes();
        require("one ring", world::isSettled);
        Uid highest = world.nodes().stream()
                .map(SimulatedNode::uid)
                .max(Uid::compareTo)
                .orElseThrow();
        require(
                "the highest ID as the manager",
                () -> world.isSettled() && manager().uid().equals(highest));
        SimulatedClient seller = world.newClient("sam");
        require("an auction", () -> {
            if (world.active(AUCTION) == null && seller.unanswered() == 0) {
                seller.start("lamp", AUCTION_MS); // A start may be refused while a node is joining again.
            }
            return world.active(AUCTION) != null;
        });
        keeper.expectAuctioneerOf(AUCTION);
        keepBidding(world.newClient("mika"));
    }

    private void slowDown(SimulatedNode node) {
        if (conditions.isStarved()) {
            node.host().chargeEachDatagram(conditions.datagramMicros());
        } else if (conditions.hasPauses()) {
            world.in(random.nextInt(20_000), () -> {
                if (node.isAlive()) {
                    node.pause(100 + random.nextInt(100));
                    slowDown(node);
                }
            });
        }
    }

    private void keepBidding(SimulatedClient bidder) {
        nextCents += 10_000;
        keeper.time(bidder.bid(AUCTION, nextCents));
        world.in(conditions.bidEveryMs(), () -> keepBidding(bidder));
    }

    private boolean await(BooleanSupplier condition) {
        for (long waitedMs = 0; waitedMs < GIVE_UP_MS; waitedMs += CHECK_MS) {
            if (condition.getAsBoolean()) {
                return true;
            }
            run(CHECK_MS);
        }
        return false;
    }

    private void require(String what, BooleanSupplier condition) {
        if (!await(condition)) {
            throw new NeverHappened(what);
        }
    }

    // ---------------------------------------------------------------- for the incidents

    int size() {
        return conditions.nodes();
    }

    void run(long ms) {
        world.run(ms);
    }

    /** The IDs are shuffled, so that LCR has its average cost. */
    void startNodes() {
        List<Long> ids = LongStream.rangeClosed(1, size()).boxed().collect(Collectors.toList());
        Collections.shuffle(ids, random);
        ids.forEach(id -> world.startNode(new Uid(id << 56)));
    }

    SimulatedNode manager() {
        require("a manager", () -> world.manager() != null);
        return world.manager();
    }

    SimulatedNode auctioneer() {
        require("an auctioneer", () -> world.active(AUCTION) != null);
        return world.active(AUCTION);
    }

    List<SimulatedNode> livingNodes() {
        return world.livingNodes();
    }

    /** Returns the nodes without a role, in random order. */
    List<SimulatedNode> idleNodes() {
        List<SimulatedNode> idle = new ArrayList<>(world.livingNodes());
        idle.removeIf(
                node -> node.inside().isManager() || !node.status().auctionId().isEmpty());
        Collections.shuffle(idle, random);
        return idle;
    }

    List<SimulatedNode> idleNodesByFallingId() {
        return idleNodes().stream()
                .sorted(Comparator.comparing(SimulatedNode::uid).reversed())
                .toList();
    }

    void awaitLeaders() {
        require("its leaders", keeper::hasLeaders);
    }

    void forgetLeaderlessTime() {
        keeper.forgetLeaderlessTime();
    }

    void askForList() {
        keeper.time(world.newClient("lea").client().list());
    }

    void onNextNomination(Consumer<SimulatedNode> action) {
        AtomicBoolean isDone = new AtomicBoolean();
        world.traces(event -> {
            if (event.kind().equals("nominated") && event.group() == Links.RING_GROUP && !isDone.getAndSet(true)) {
                world.in(1, () -> action.accept(world.node(world.nameOf(event.node()))));
            }
        });
    }

    /** Causes a fault during which no cluster could work, and leaves that time out of the score. */
    void interrupt(Runnable fault, long ms) {
        fault.run();
        run(ms);
        keeper.forgetLeaderlessTime();
        keeper.forgetWaits();
    }

    void restartWithinASecond(SimulatedNode node) {
        world.in(random.nextInt(1_000), () -> world.restart(node, true, true));
    }

    void leaveNetwork(SimulatedNode node, long ms) {
        node.isolate(ms);
        keeper.onAway(node, ms);
    }

    void weakenSignal(SimulatedNode node) {
        world.network().cutWhen((from, to) -> (from == node.host() || to == node.host()) && random.nextBoolean());
    }
}
