package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.gavel.node.client.ConsoleAccess;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The app keeps one console open, whose links a restarted node does not know. */
class FaultAfterRestartTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKillANodeAgainAfterEachRestart(boolean samePort) {
        World world = new World(1, WorldSettings.DEFAULTS.withLasting(true)).startNodes(3);
        try (ConsoleAccess console = new SimulatedHouse(world).console()) {
            for (int round = 0; round < 3; round++) {
                SimulatedNode node = world.node("amber");
                node.pause(800); // A process that has just started is slow to answer.
                console.call(each ->
                                each.inject(Map.of(node.status().ref(), InjectedFault.of(InjectedFault.Kind.KILL, 0))))
                        .join();
                world.run(2_000);
                assertThat(node.isAlive()).isFalse();
                world.restart(node, samePort, true);
                world.run(5_000);
            }
        }
    }
}
