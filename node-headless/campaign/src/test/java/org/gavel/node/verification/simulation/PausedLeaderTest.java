package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.gavel.node.verification.simulation.check.Invariants;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader reaches too few voters, even through relays. One of those is needed to elect its successor. */
class PausedLeaderTest {

    private static final long BOUND_MS = 20_000;

    private static World settled(long seed, int nodes) {
        World world = new World(seed, WorldSettings.DEFAULTS.withLasting(true));
        new Invariants(world).disturbed(true);
        IntStream.rangeClosed(1, nodes).forEach(node -> world.startNode(new Uid(node), "machine-" + node));
        assertThat(world.runUntil(world::isSettled, BOUND_MS)).isTrue();
        world.run(BOUND_MS);
        return world;
    }

    private static void separate(World world, SimulatedNode leader, List<SimulatedNode> others) {
        leader.separateFrom(others);
        world.run(500); // A fault is announced before it acts.
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void shouldReplaceAPausedAuctioneer(int seed) {
        World world = settled(seed, 5);
        SimulatedClient seller = world.newClient("seller");
        var started = seller.start(world.settings().items().get(0).id(), 600_000);
        assertThat(world.runUntil(started::isDone, BOUND_MS)).isTrue();
        String auctionId = started.join().auctionId();
        world.run(3_000);
        List<SimulatedNode> followers = world.followers(auctionId);

        followers.get(seed % 3).powerOff();
        separate(world, world.active(auctionId), List.of(followers.get((seed + 1 + seed % 2) % 3)));
        var bid = world.newClient("bidder").bid(auctionId, 100_000);

        world.runUntil(bid::isDone, BOUND_MS);
        assertThat(bid).isCompleted();
    }

    /** That member would return each token to its sender, and its ID is now the highest. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void shouldSkipAMemberThatReachesOnlyOneOther(int reached) {
        World world = settled(1, 5);
        List<SimulatedNode> core = List.copyOf(world.nodes().subList(0, 3));

        separate(
                world,
                world.nodes().get(3),
                core.stream().filter(one -> one != core.get(reached)).toList());
        world.manager().powerOff();

        assertThat(world.runUntil(
                        () -> core.stream().anyMatch(one -> one.inside().isManager()), BOUND_MS))
                .isTrue();
    }

    /** The manager has the highest ID, so it would win every election in which it took part. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void shouldReplaceAPausedManager(int seed) {
        World world = settled(seed, 5);
        List<SimulatedNode> members = new ArrayList<>(world.livingNodes());
        members.remove(world.manager());
        Collections.rotate(members, seed);

        members.remove(0).powerOff();
        separate(world, world.manager(), members.subList(0, 2));

        assertThat(world.runUntil(
                        () -> members.stream().anyMatch(one -> one.inside().isManager()), BOUND_MS))
                .isTrue();
    }
}
