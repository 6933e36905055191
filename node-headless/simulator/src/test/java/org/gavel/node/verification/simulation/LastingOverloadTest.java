package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.gavel.testing.TestProfile;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Eight of twelve nodes get next to no processor time for two minutes, and stay slow afterwards. If they answered every
 * datagram that has piled up, the others would keep asking, and the cluster would not recover.
 */
class LastingOverloadTest {
    private static final int NODES = 12;
    private static final int SLOW_NODES = 8;
    private static final long STARVED_DATAGRAM_MICROS = 1_000_000;
    private static final long SLOW_DATAGRAM_MICROS = 20_000;
    private static final long RECOVERY_MS_MAX = 200_000;

    static LongStream seeds() {
        long first = TestSeed.or(1);
        return LongStream.range(first, first + Integer.getInteger("gavel.seeds", TestProfile.size(1, 5)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldRecoverOnceTheNodesAreMerelySlow(long seed) {
        World world = new World(
                        seed,
                        WorldSettings.DEFAULTS
                                .withLasting(true)
                                .withFounders(NODES / 2 + 1)
                                .withRecentEvents(0))
                .startNodes(NODES);
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
        world.run(8_000);
        world.newClient("sam").start("lamp", 3_600_000);
        assertThat(world.runUntil(() -> world.active("lamp-1") != null, 10_000)).isTrue();
        List<SimulatedNode> slow = managerAndOthers(world, seed);

        slow.forEach(node -> node.host().chargeEachDatagram(STARVED_DATAGRAM_MICROS));
        world.run(120_000);
        assertThat(hasRecovered(world)).isFalse();
        slow.forEach(node -> node.host().chargeEachDatagram(SLOW_DATAGRAM_MICROS));

        for (long waitedMs = 0; waitedMs < RECOVERY_MS_MAX && !hasRecovered(world); waitedMs += 500) {
            world.run(500);
        }
        assertThat(hasRecovered(world)).isTrue();
    }

    private static List<SimulatedNode> managerAndOthers(World world, long seed) {
        List<SimulatedNode> nodes = new ArrayList<>(world.livingNodes());
        Collections.shuffle(nodes, new Random(seed));
        Collections.swap(nodes, 0, nodes.indexOf(world.manager()));
        return nodes.subList(0, SLOW_NODES);
    }

    private static boolean hasRecovered(World world) {
        return world.isSettled() && world.active("lamp-1") != null;
    }
}
