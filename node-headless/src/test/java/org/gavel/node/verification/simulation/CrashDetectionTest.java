package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.junit.jupiter.api.Test;

/** Tests what a verdict rests on, and what takes it back. */
class CrashDetectionTest {
    private static final long SETUP_MS = 30_000;

    private final World world = new World(1, WorldSettings.DEFAULTS.withLasting(true));
    private final List<TraceEvent> verdicts = new ArrayList<>();

    private void startOn(String... machines) {
        for (int i = 0; i < machines.length; i++) {
            world.startNode(new Uid((long) (machines.length - i) << 56), machines[i]);
        }
        assertThat(world.runUntil(world::isSettled, SETUP_MS)).isTrue();
        world.traces(event -> {
            if (event.kind().equals("dead")) {
                verdicts.add(event);
            }
        });
    }

    @Test
    void shouldNotProbeADurableNodeWhoseProcessHasExitedOnThisMachine() {
        startOn("laptop", "laptop", "laptop");

        world.manager().kill();

        assertThat(world.runUntil(() -> !verdicts.isEmpty(), SETUP_MS)).isTrue();
        assertThat(verdicts.get(0).sentence()).contains("its process has ended").doesNotContain("no answer");
    }

    @Test
    void shouldProbeADurableNodeOnAnotherMachine() {
        startOn("first", "second", "third");

        world.manager().kill();

        assertThat(world.runUntil(() -> !verdicts.isEmpty(), SETUP_MS)).isTrue();
        assertThat(verdicts.get(0).sentence()).contains("no answer within");
    }

    @Test
    void shouldNotHoldAnEarlierProcessAgainstANodeThatHasResumed() {
        startOn("laptop", "laptop", "laptop");
        SimulatedNode idle = world.nodes().get(2);
        idle.kill();
        assertThat(world.runUntil(() -> !verdicts.isEmpty(), SETUP_MS)).isTrue();
        world.restart(idle, true, true);
        world.run(SETUP_MS);
        verdicts.clear();

        world.faults(Faults.NONE.withFalseHints(20));
        world.run(SETUP_MS);

        assertThat(verdicts).isEmpty();
    }
}
