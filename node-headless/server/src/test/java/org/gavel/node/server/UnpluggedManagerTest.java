package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.election.ElectionState;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manager's machine holds the first places of the ring, which are also the first turns at a pre-vote. */
class UnpluggedManagerTest {
    private static final int NODES_PER_MACHINE = 5;

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @ParameterizedTest
    @ValueSource(ints = {15, 30})
    void shouldNotWaitForTheTurnsOfItsMachine(int size) {
        for (int i = 0; i < size; i++) {
            cluster.onMachine("lab-" + i / NODES_PER_MACHINE).startNode((long) (size - i) << 55);
            if (i % NODES_PER_MACHINE == NODES_PER_MACHINE - 1) {
                cluster.settle();
            }
        }
        cluster.nodes.subList(0, NODES_PER_MACHINE).forEach(node -> node.host.powerOff());
        cluster.await(
                "a verdict",
                () -> cluster.alive().stream()
                                .filter(node -> node.node.ring().leader() == null)
                                .count()
                        > size / 2,
                9_000);
        double quorumAtMs = cluster.net.nowMs();

        cluster.await(
                "an election",
                () -> cluster.alive().stream()
                        .anyMatch(node -> node.node.ring().election().status().state() != ElectionState.IDLE),
                5_000);
        assertThat(cluster.net.nowMs() - quorumAtMs).isLessThan(400);

        cluster.await("the next manager", () -> cluster.inm() != null, 10_000);
        assertThat(cluster.net.nowMs() - quorumAtMs).isLessThan(3_000);
    }
}
