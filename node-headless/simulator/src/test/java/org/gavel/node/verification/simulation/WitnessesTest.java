package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Checks that a manager gives up no member that most of the ring still reaches (protocol.md section 5). */
class WitnessesTest {
    private static final long PATIENCE_MS = 60_000;

    private final World world = new World(TestSeed.or(1));

    private void start(int nodes) {
        world.network().withoutDetours();
        for (int number = 1; number <= nodes; number++) {
            world.startNode(new Uid((long) number << 56), "machine-" + number);
        }
        await(world::isSettled);
        world.run(20_000);
    }

    private void await(BooleanSupplier condition) {
        assertThat(world.runUntil(condition, PATIENCE_MS)).isTrue();
    }

    private void separate(SimulatedNode member, Predicate<SimulatedNode> from) {
        world.partition(
                List.of(member.host()),
                world.livingNodes().stream()
                        .filter(from)
                        .map(SimulatedNode::host)
                        .toList());
    }

    /** Watches for several times the patience, but for less than a node needs to decide alone. */
    private void assertOnlySuspected(SimulatedNode manager, SimulatedNode member) {
        List<TraceKind> findings = new ArrayList<>();
        world.traces(event -> {
            if (event.node().equals(manager.uid()) && event.subject().equals(member.uid())) {
                findings.add(event.type());
            }
        });
        world.run(3_000);
        assertThat(findings).contains(TraceKind.SUSPECTED).doesNotContain(TraceKind.DEAD);
    }

    @Test
    void shouldNotTakeTheFirstMembersForAMajority() {
        start(15);
        SimulatedNode manager = world.manager();
        List<SimulatedNode> others = manager.inside().view().nodes().stream()
                .map(node -> world.node(node.name()))
                .filter(node -> node != manager)
                .toList();
        SimulatedNode member = others.get(10);

        // These five could be one faulty machine of three.
        separate(member, node -> node == manager || others.indexOf(node) < 4);
        world.newClient("sela").start("lamp", 600_000);

        assertOnlySuspected(manager, member);
    }

    @Test
    void shouldAskTheRingAboutAMemberOfTheManagersOwnAuction() {
        start(9);
        await(world.newClient("sela").start("lamp", 600_000)::isDone);
        await(world.newClient("noor").start("globe", 600_000)::isDone);
        world.run(1_000); // Once all know that nobody is idle, the highest ID wins, which is an auctioneer.
        world.manager().kill();
        world.run(20_000);
        SimulatedNode manager = world.manager();
        String auction = manager.inside().auctionId();
        assertThat(world.active(auction)).isSameAs(manager);
        List<SimulatedNode> followers = world.followers(auction);

        separate(followers.get(0), List.of(manager, followers.get(1))::contains);
        world.newClient("mika").bid(auction, 900_000);

        assertOnlySuspected(manager, followers.get(0));
    }

    @Test
    void shouldNotEvictOnAVerdictThatTheManagerReachedAlone() {
        start(6);
        SimulatedNode manager = world.manager();
        SimulatedNode member = world.nodes().get(0);
        separate(member, node -> node != member);
        await(() -> manager.inside().presumesDead(member.uid()));
        assertThat(world.nodes())
                .filteredOn(node -> node.inside().presumesDead(member.uid()))
                .containsExactly(manager);

        world.heal();
        separate(member, manager::equals);

        assertThat(world.runUntil(() -> !manager.inside().view().contains(member.uid()), 20_000))
                .as("the member is evicted")
                .isFalse();
    }
}
