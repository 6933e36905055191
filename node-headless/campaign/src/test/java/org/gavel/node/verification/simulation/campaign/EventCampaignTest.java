package org.gavel.node.verification.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.verification.simulation.campaign.RunSpecBuilder.aRun;

import java.util.List;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs seeds of {@code simulate --mode events}. Every third one is secured. */
@Tag("release")
class EventCampaignTest {
    private static final long SEEDS = Long.getLong("gavel.seeds", TestProfile.size(7, 40));

    private static RunSpec spec(long seed, List<Integer> steps) {
        return aRun(seed, 90_000)
                .faults(steps)
                .mode(Mode.EVENTS)
                .secured(seed % 3 == 0)
                .build();
    }

    @Test
    void shouldKeepEveryPromiseOfTheProtectionSentence() {
        Coverage coverage = new Coverage();
        for (long seed = 1; seed <= SEEDS; seed++) {
            RunResult result = Run.of(spec(seed, null));
            assertThat(result.failed())
                    .as("%s: %s", result.spec().command(), result.sentence())
                    .isFalse();
            coverage.add(result.coverage());
        }
        assertThat(coverage.of("events: bids accepted")).isGreaterThan(SEEDS);
        assertThat(List.of("upgrades", "slow computers", "trials with a voter missing"))
                .allSatisfy(what ->
                        assertThat(coverage.of("events: " + what)).as(what).isPositive());
    }

    @Test
    void shouldRepeatExactlyTheChosenSteps() {
        RunSpec spec = spec(1, List.of(2));

        RunResult result = Run.of(spec);

        assertThat(result.faults()).containsExactly(2);
        assertThat(Run.of(spec).traceHash()).isEqualTo(result.traceHash());
        assertThat(spec.command()).endsWith("simulate --seeds 1 --minutes 1.5 --mode events --faults 2");
    }

    /**
     * The first two seeds lose every copy of a removal, so that the computer votes again. In the third, a computer
     * returns with a later generation during a continuation. The fourth rolls the writer of a continuation back to an
     * empty folder. The fifth leaves only a computer behind a firewall. In the sixth, a lost bid equals the next
     * minimum of another history's bid at the same index. In the seventh, a computer is given up while it is off, and
     * returns with a continuation of its own, which prevails.
     */
    @ParameterizedTest
    @ValueSource(longs = {122_000_934, 123_000_913, 123_000_954, 123_000_964, 124_000_947, 132_000_812, 214_000_930})
    void shouldSurviveLongEventsWithSeveralHistories(long seed) {
        RunResult result = Run.of(aRun(seed, 600_000).mode(Mode.EVENTS).build());

        assertThat(result.failed()).as(result.sentence()).isFalse();
    }

    /**
     * In the first seed, the only computer moves to another network as the run ends. In the second, a folder is damaged
     * again before its node has received the ring's log. In the third, a computer is removed while it still asks to
     * join.
     */
    @ParameterizedTest
    @ValueSource(longs = {124_000_590, 126_000_238, 126_000_335})
    void shouldSurviveFaultsAtAwkwardMoments(long seed) {
        RunResult result = Run.of(aRun(seed, 90_000).mode(Mode.EVENTS).build());

        assertThat(result.failed()).as(result.sentence()).isFalse();
    }
}
