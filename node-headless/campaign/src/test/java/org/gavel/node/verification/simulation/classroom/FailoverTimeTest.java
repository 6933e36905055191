package org.gavel.node.verification.simulation.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.testing.TestProfile;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that a class on Wi-Fi is without a manager for little longer than LCR's token needs for its lap. */
class FailoverTimeTest {
    private static final long FIRST_SEED = TestSeed.or(1);
    private static final int SEEDS = Integer.getInteger("gavel.seeds", TestProfile.size(2, 10));

    /** Larger rings take minutes, so only {@code mvn -Prelease} runs them. */
    static Stream<Conditions> classes() {
        return (TestProfile.isFull() ? Stream.of(7, 30, 100) : Stream.of(7)).map(nodes -> Conditions.onWifi(nodes, 5));
    }

    private static double medianBeyondLapMs(Incident incident, Conditions conditions) {
        return Scoreboard.median(Scoreboard.play(incident, conditions, FIRST_SEED, 10), Score::beyondLapMs);
    }

    @ParameterizedTest
    @MethodSource("classes")
    void shouldSoonNoticeAKilledManager(Conditions conditions) {
        assertThat(medianBeyondLapMs(Incident.MANAGER_KILLED, conditions)).isBetween(1.0, 600.0);
    }

    @ParameterizedTest
    @MethodSource("classes")
    void shouldNotWaitForAManagerThatHasShutDown(Conditions conditions) {
        assertThat(medianBeyondLapMs(Incident.MANAGER_SHUT_DOWN, conditions)).isBetween(1.0, 250.0);
    }

    @ParameterizedTest
    @MethodSource("classes")
    void shouldSendNoTokenToAManagerThatHasShutDown(Conditions conditions) {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Classroom room = Classroom.settled(conditions, seed);
            World world = room.world();
            SimulatedNode leaver = room.manager();
            List<TraceEvent> hops = new ArrayList<>();
            world.traces(hops::add);

            leaver.terminate();
            room.run(5_000);

            assertThat(hops)
                    .as("seed %d", seed)
                    .filteredOn(event -> event.isFrom(TraceProtocol.ELECTION))
                    .anyMatch(event -> event.kind().equals("nominated"))
                    .noneMatch(event -> event.peer().equals(leaver.uid()));
        }
    }

    @Test
    @Tag("ci")
    void shouldHoldFewElectionsForAManagerWithABadSignal() {
        assertThat(Scoreboard.play(Incident.HIGHEST_ID_HAS_BAD_SIGNAL, Conditions.onWifi(30, 5), FIRST_SEED, SEEDS))
                .allSatisfy(score -> assertThat(score.needlessElections()).isLessThanOrEqualTo(3));
    }

    @Test
    void shouldFormTheRingOfAStarvedClass() {
        assertThat(Scoreboard.play(Incident.ALL_START_AT_ONCE, Conditions.starved(30), FIRST_SEED, SEEDS))
                .allSatisfy(score -> assertThat(score.leaderlessMs()).isBetween(1L, 30_000L));
    }
}
