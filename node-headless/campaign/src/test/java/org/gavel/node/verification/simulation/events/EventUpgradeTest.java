package org.gavel.node.verification.simulation.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.client.event.Protection;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Upgrades events that have four nodes on each computer. {@code EarlierDataFolderTest} has real logs of such events.
 */
@Tag("ci")
class EventUpgradeTest {
    private static void stopForUpgrade(Evening evening) {
        evening.venue.computers(SimulatedComputer::isOn).forEach(SimulatedComputer::cutPower);
        evening.venue.setUpgraded(true);
    }

    /** Each run cuts the power after more of the steps in which a node appends or commits an entry. */
    @ParameterizedTest
    @Tag("release")
    @ValueSource(ints = {1, 3})
    void shouldLoseNothingInAPowerCutAtAnyPoint(int computers) {
        int stride = TestProfile.size(2 * computers * computers, 1);
        int cuts = 0;
        for (boolean interrupted = true; interrupted; cuts++) {
            Evening evening = Evening.beforeUpgrade(computers, 1);
            List<Number> contents = evening.contents();
            stopForUpgrade(evening);
            evening.desks.forEach(SimulatedComputer::switchOn);
            for (int step = 0; step <= cuts * stride && interrupted; step++) {
                long before = progress(evening.world);
                interrupted = evening.world.runUntil(() -> progress(evening.world) != before, 10_000);
            }

            evening.desks.forEach(SimulatedComputer::cutPower);
            evening.desks.forEach(SimulatedComputer::switchOn);
            evening.awaitVotes();

            assertThat(evening.contents()).as("after cut %d", cuts).isEqualTo(contents);
            evening.assertWorks(evening.desks.get(0), 5_000);
        }
        assertThat(cuts * stride).as("the steps of the upgrade").isGreaterThan(20);
    }

    private static long progress(World world) {
        return world.livingNodes().stream()
                .map(SimulatedNode::inside)
                .flatMap(node -> Stream.of(node.ringGroup(), node.auctionGroup()))
                .filter(Objects::nonNull)
                .mapToLong(log -> log.lastIndex() + log.committedIndex())
                .sum();
    }

    static Stream<Arguments> lateComputers() {
        return IntStream.range(0, TestProfile.size(1, 3))
                .boxed()
                .flatMap(late -> Stream.of(Arguments.of(late, 0), Arguments.of(late, 25_000)));
    }

    @ParameterizedTest
    @MethodSource("lateComputers")
    void shouldUpgradeTwoComputersAndTheThirdLater(int late, long offBeforeMs) {
        Evening evening = Evening.beforeUpgrade(3, late);
        List<Number> contents = evening.contents();
        SimulatedComputer third = evening.desks.get(late);
        third.cutPower();
        evening.world.run(offBeforeMs);
        stopForUpgrade(evening);

        evening.venue.computers(desk -> desk != third).forEach(SimulatedComputer::switchOn);
        evening.awaitVotes();
        assertThat(evening.contents()).isEqualTo(contents);
        third.switchOn();
        evening.awaitVotes();

        evening.await(third, Protection.Kind.PROTECTED);
        evening.desks.get((late + 1) % 3).cutPower();
        evening.assertWorks(third, 5_000);
    }

    /** The extra nodes keep asking to join, and a paused sale looks as if it needed them. */
    @Test
    void shouldNotAdmitNodesWhoseRetirementAwaitsAQuorum() {
        Evening evening = Evening.beforeUpgrade(2, 1);
        stopForUpgrade(evening);
        evening.desks.forEach(SimulatedComputer::switchOn);
        World world = evening.world;
        assertThat(world.runUntil(
                        () -> world.manager() != null
                                && world.manager().inside().view().size() == 2,
                        Evening.PATIENCE_MS))
                .isTrue();
        SimulatedNode manager = world.manager();
        ReplicatedGroup ring = manager.inside().ringGroup();
        assertThat(world.runUntil(
                        () -> new String(ring.entry(ring.lastIndex()).body(), StandardCharsets.UTF_8)
                                .contains("retire"),
                        Evening.PATIENCE_MS))
                .isTrue();
        int lost = evening.desks.get(0).node() == manager ? 1 : 0;
        evening.desks.get(lost).lose();
        // The sale looks for a new epoch, and so stops reporting its voters.
        manager.host().execute(() -> manager.inside()
                .auctionGroup()
                .outdatedBy(manager.inside().auctionGroup().highestEpoch() + 1));
        world.run(20_000);
        assertThat(manager.inside().ringState().event().profile().retiringNodes())
                .isNotEmpty();
        assertThat(ring.isReconfiguring()).isFalse();

        evening.remove(evening.desks.get(1 - lost), lost);

        evening.await(evening.desks.get(1 - lost), Protection.Kind.ONLY_HERE);
    }
}
