package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** A leader that nobody can hear stays paused, even if a node that it has given up restarts and sends heartbeats. */
class IsolatedLeaderTest {
    private static final long NOTICED_MS = 25_000;

    private final Computers event = new Computers(1, false);
    private final World world = event.world;

    @Test
    void shouldKeepAMuteManagerPaused() {
        assertStaysPaused(world.manager(), node -> node.inside().isRingPaused());
    }

    @Test
    void shouldKeepAMuteAuctioneerPaused() {
        assertStaysPaused(world.active(event.auctionId), node -> node.inside().isAuctionPaused());
    }

    private void assertStaysPaused(SimulatedNode leader, Predicate<SimulatedNode> isPaused) {
        List<SimulatedNode> others = world.livingNodes().stream()
                .filter(node -> !node.machine().equals(leader.machine()))
                .toList();
        others.forEach(SimulatedNode::powerOff);
        MachineFault.MUTE.inject(world, leader.machine(), new SplittableRandom(1));
        world.run(NOTICED_MS);
        assertThat(leader).matches(isPaused);

        others.stream()
                .filter(node -> node.machine().equals(others.get(0).machine()))
                .forEach(node -> world.restart(node, true, true));

        assertThat(world.runUntil(() -> !isPaused.test(leader), NOTICED_MS)).isFalse();
    }
}
