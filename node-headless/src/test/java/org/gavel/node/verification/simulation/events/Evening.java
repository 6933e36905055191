package org.gavel.node.verification.simulation.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.gavel.node.client.event.Protection;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.Invariants;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.web.Computer;

/** An event with one sale, for constructed scenarios. The protocol's invariants are checked at every step. */
final class Evening {
    static final String SALE = "sale1-1";
    static final long PATIENCE_MS = 30_000;

    final World world;
    final Invariants invariants;
    final Venue venue;
    final DiskFaults faults;
    final Sales sales;
    final Organiser organiser;
    final SplittableRandom random;
    final List<SimulatedComputer> desks = new ArrayList<>();

    private Evening(long seed, int computers, boolean upgraded) {
        world = new World(seed, EventScenario.settings());
        world.clientTimeoutMs(ClientSettings.TIMEOUT_MS);
        random = new SplittableRandom(seed);
        venue = new Venue(world, what -> {});
        invariants = venue.invariants();
        faults = new DiskFaults(venue);
        sales = new Sales(venue);
        organiser = new Organiser(venue);
        venue.setUpgraded(upgraded);
        assertThat(sales.start(join())).isTrue();
        while (desks.size() < computers) {
            join();
        }
        world.run(upgraded ? 3_000 : PATIENCE_MS);
        assertWorks(desks.get(0), 1_000);
    }

    static Evening on(int computers, long seed) {
        return new Evening(seed, computers, true);
    }

    /** Returns an event on two computers, of which the one with this index has the higher node ID. */
    static Evening pairWithHigherId(int index) {
        return LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(seed -> on(2, seed))
                .filter(pair -> pair.desks
                                .get(index)
                                .node()
                                .uid()
                                .compareTo(pair.desks.get(1 - index).node().uid())
                        > 0)
                .findFirst()
                .orElseThrow();
    }

    /** Starts four nodes on each computer, which evict and replace each other. */
    static Evening beforeUpgrade(int computers, long seed) {
        return new Evening(seed, computers, false);
    }

    SimulatedComputer join() {
        SimulatedComputer desk = venue.add(random, any -> {});
        desks.add(desk);
        await(() -> desk.isStaying()
                && desk.nodes().stream().allMatch(node -> node.inside().isMember()));
        return desk;
    }

    /** Restarts a computer without the log of one group. */
    void loseLog(SimulatedComputer desk, long group) {
        faults.damage(
                desk,
                desk.node().host().storedGroups().stream().sorted().toList().indexOf(group));
        desk.switchOn();
    }

    /** Removes the computer in this row of the Overview. */
    void remove(SimulatedComputer desk, int row) {
        organiser.remove(
                desk, desk.report().orElseThrow().health().computers().get(row).computer());
    }

    void await(BooleanSupplier condition) {
        if (!venue.await(condition, PATIENCE_MS)) {
            throw venue.violation(InvariantNames.EVENT_SETTLES, "the condition was not met");
        }
    }

    /** Waits until a fresh Overview shows this state, and returns the names in its sentence. */
    List<String> await(SimulatedComputer desk, Protection.Kind kind) {
        long sinceMs = world.nowMs();
        await(() -> desk.report()
                .filter(report ->
                        report.askedAtMs() > sinceMs && report.protection().kind() == kind)
                .isPresent());
        return desk.report().orElseThrow().protection().computers().stream()
                .map(Computer::name)
                .toList();
    }

    /** Waits until each computer that is on runs one node, which votes in every group. */
    void awaitVotes() {
        await(() -> {
            venue.electorate().update();
            List<SimulatedComputer> on = venue.computers(SimulatedComputer::isOn);
            return on.stream().allMatch(venue.electorate()::votes)
                    && world.livingNodes().size() == on.size();
        });
    }

    /** Requires a bid in every sale, a charge and a payment within this time. */
    void assertWorks(SimulatedComputer desk, long limitMs) {
        List<String> waiting = sales.beginBidsAndPayment(desk, limitMs);
        world.runUntil(waiting::isEmpty, limitMs);
        assertThat(waiting)
                .as("what %s is waiting for at %d ms", desk, world.nowMs())
                .isEmpty();
    }

    /** Returns the number of bids in the first sale, and that of the ledger's entries. */
    List<Number> contents() {
        return List.of(
                world.active(SALE)
                        .inside()
                        .auction(SALE)
                        .orElseThrow()
                        .machine()
                        .state()
                        .standing()
                        .bids(),
                world.manager().inside().ringState().event().ledger().size());
    }

    /** Returns the highest epochs that the ring and the first sale have used. */
    List<Long> epochs() {
        return List.of(
                highestEpoch(NodeInspection::ringGroup),
                highestEpoch(node -> node.auction(SALE).orElseThrow().group()));
    }

    private long highestEpoch(Function<NodeInspection, ReplicatedGroup> group) {
        return world.livingNodes().stream()
                .mapToLong(node -> group.apply(node.inside()).highestEpoch())
                .max()
                .orElseThrow();
    }
}
