package org.gavel.node.verification.modelcheck;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every interleaving of small elections (docs/internals/model-checking.md says what is searched by hand). */
class ElectionWorldTest {
    private static final Search.Limits WHOLE = new Search.Limits(3_000_000, 10_000, Double.POSITIVE_INFINITY);

    private static void exhaust(ElectionBounds bounds, int... ring) {
        Search.Outcome outcome = Search.run(new ElectionWorld(bounds, ring), WHOLE, line -> { });
        assertThat(outcome.broken()).as(outcome::story).isNull();
        assertThat(outcome.isExhausted()).as(outcome::sentence).isTrue();
        assertThat(outcome.acyclic()).as("every path ends: %s", outcome.sentence()).isTrue();
        assertThat(outcome.reached()).as(outcome::sentence).isPositive();
        assertThat(outcome.cut()).as("and ends with a leader: %s", outcome.sentence()).isZero();
    }

    @Test
    void shouldElectTheHighestInEveryOrderOfStartsAndArrivals() {
        for (int n = 3; n <= 5; n++) {
            for (int[] ring : Rings.of(n)) {
                exhaust(new ElectionBounds(0, n, 0, 0, true, 0, 1), ring);
            }
        }
    }

    @Tag("release")
    @ParameterizedTest
    @CsvSource({"3,1,2", "3,2,2", "4,1,6", "4,2,2", "5,1,24"})
    void shouldElectOneLivingLeaderWhereverSomeCrash(int n, int crashes, int rings) {
        for (int[] ring : Rings.of(n).subList(0, rings)) {
            exhaust(new ElectionBounds(crashes, n, 0, 0, true, 0, crashes + 1), ring);
        }
    }

    @Test
    void shouldElectTheHighestThoughAMessageIsLostAndMessagesOvertakeEachOther() {
        for (int[] ring : Rings.of(3)) {
            exhaust(new ElectionBounds(0, 3, 1, 0, true, 1, 1), ring);
            exhaust(new ElectionBounds(0, 3, 0, 0, false, 1, 1), ring);
        }
    }

    /** What the reductions leave out must change nothing. */
    @Tag("release")
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldComeToRestAsTheSearchThatLeavesOutNothing(int crashes) {
        ElectionBounds bounds = new ElectionBounds(crashes, 3, 0, 0, true, 0, crashes + 1);
        for (int[] ring : Rings.of(3).subList(0, 3 - crashes)) {
            ElectionWorld reduced = new ElectionWorld(bounds, true, ring);
            ElectionWorld whole = new ElectionWorld(bounds, false, ring);
            Search.Outcome small = Search.run(reduced, WHOLE, line -> { });
            Search.Outcome large = Search.run(whole, WHOLE, line -> { });
            assertThat(small.isExhausted()).as(small::story).isTrue();
            assertThat(large.isExhausted()).as(large::story).isTrue();
            assertThat(small.states()).isLessThan(large.states());
            assertThat(reduced.rests).isNotEmpty().isEqualTo(whole.rests);
        }
    }

    /** The search itself: it must see that a living successor which is skipped need not lose. */
    @Test
    void shouldShowTheShortestPathWhenALivingMemberIsSkippedByMistake() {
        ElectionWorld world = new ElectionWorld(new ElectionBounds(0, 3, 0, 1, true, 0, 1), 1, 3, 2);
        Search.Outcome outcome = Search.run(world, WHOLE, line -> { });
        assertThat(outcome.broken()).as(outcome::sentence).isNotNull();
        assertThat(outcome.broken().invariant()).isEqualTo("highest-living-wins");
        assertThat(outcome.trace()).as(outcome::story).anyMatch(line -> line.contains("early"));
    }
}
