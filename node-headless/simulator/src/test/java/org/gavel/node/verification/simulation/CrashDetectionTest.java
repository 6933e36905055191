package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotHoldAnEarlierProcessAgainstANodeThatHasResumed(boolean hangsFirst) {
        startOn("laptop", "laptop", "laptop");
        SimulatedNode idle = world.nodes().get(2);
        if (hangsFirst) {
            idle.pause(SETUP_MS);
            assertThat(world.runUntil(() -> !verdicts.isEmpty(), SETUP_MS)).isTrue();
        }
        idle.kill();
        assertThat(world.runUntil(() -> !verdicts.isEmpty(), SETUP_MS)).isTrue();
        world.restart(idle, true, true);
        world.run(SETUP_MS);
        verdicts.clear();

        world.faults(Faults.NONE.withFalseHints(20));
        world.run(SETUP_MS);

        assertThat(verdicts).isEmpty();
    }

    @Test
    void shouldKeepAVerdictWhenTheObserverStallsDuringALaterSuspicion() {
        startOn("a", "b", "c", "d", "e");
        SimulatedNode observer = world.nodes().get(1);
        SimulatedNode dead = world.nodes().get(4);
        world.nodes().subList(2, 5).forEach(SimulatedNode::kill); // The rest are too few to change the view.
        assertThat(world.runUntil(() -> observer.inside().presumesDead(dead.uid()), SETUP_MS))
                .isTrue();
        world.nodes().get(0).kill();
        assertThat(world.runUntil(() -> suspects(observer, world.nodes().get(0)), SETUP_MS))
                .isTrue();
        List<TraceEvent> withdrawals = new ArrayList<>();
        world.traces(event -> {
            if (event.kind().equals("cleared") && event.node().equals(observer.uid())) {
                withdrawals.add(event);
            }
        });

        observer.pause(2_000);

        assertThat(world.runUntil(() -> !withdrawals.isEmpty(), SETUP_MS)).isTrue();
        assertThat(observer.inside().presumesDead(dead.uid())).isTrue();
    }

    private static boolean suspects(SimulatedNode observer, SimulatedNode suspect) {
        return observer.status().suspicions().contains(suspect.uid().toString());
    }
}
