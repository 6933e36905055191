package org.gavel.node.verification.modelcheck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every interleaving of small replicated groups, and what the same search says of rules broken on purpose (docs/internals/model-checking.md). */
@Tag("release")
class GroupWorldTest {
    private static final Search.Limits WHOLE = new Search.Limits(3_000_000, 10_000, Double.POSITIVE_INFINITY);

    @ParameterizedTest
    @EnumSource(value = Worlds.class, names = {"BIDS", "ONE_TAKE_OVER", "KNOWN_CHANGE"})
    void shouldHoldInEveryState(Worlds world) {
        assertHolds(world.open());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"THREE_TO_NEWCOMER", "THREE_TO_LEADER"})
    void shouldHoldWhileAComputerJoinsOrLeaves(Resize resize) {
        assertHolds(resize.open(1, 1, true));
    }

    @ParameterizedTest
    @EnumSource(names = {"THREE_TO_NEWCOMER", "THREE_TO_LEADER"})
    void shouldHoldWhileAnOlderEventRetiresItsNodes(Resize resize) {
        assertHolds(resize.open(1, 1, true));
    }

    @ParameterizedTest
    @EnumSource(names = {"TWO_TO_THREE", "THREE_TO_TWO_WITHOUT_LEADER"})
    void shouldReachTheSameFinalStatesOfAResizeWithoutReductions(Resize resize) {
        GroupWorld reduced = resize.open(0, 1, true);
        GroupWorld whole = resize.open(0, 1, false);
        assertHolds(reduced);
        assertHolds(whole);
        assertThat(reduced.rules.rests).isEqualTo(whole.rules.rests);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"DOUBTFUL_LOG_TWO_FAILOVERS", "FORGOTTEN_PROMISE_OF_FIVE"})
    void shouldHoldWhenALogIsLostDoubtfulOrForgotten(Loss loss) {
        assertHolds(loss.open());
    }

    /** A doubtful replica must not follow the deposed leader. Such a fault shows after about 300,000 states. */
    @ParameterizedTest
    @EnumSource(names = {"DOUBTFUL_LOG_TWO_FAILOVERS", "FORGOTTEN_PROMISE_OF_FIVE"})
    void shouldHoldInTheFirstStatesOfTwoFailoversWithADoubtfulLog(Loss loss) {
        Search.Limits limits = new Search.Limits(400_000, 10_000, Double.POSITIVE_INFINITY);
        Search.Outcome outcome = Search.run(loss.open(), limits, line -> { });
        assertThat(outcome.broken()).as(outcome::story).isNull();
        assertThat(outcome.bound()).isEqualTo("400,000 states");
    }

    private static void assertHolds(World world) {
        Search.Outcome outcome = Search.run(world, WHOLE, line -> { });
        assertThat(outcome.broken()).as(outcome::story).isNull();
        assertThat(outcome.isExhausted()).as(outcome::sentence).isTrue();
        assertThat(outcome.acyclic()).as("every path ends: %s", outcome.sentence()).isTrue();
        assertThat(outcome.reached()).as(outcome::sentence).isPositive();
    }

    /** What the reductions leave out must change nothing: everything that can be at rest is found either way, but for the followers' names. */
    @ParameterizedTest
    @CsvSource({"1,0,1,1,0", "0,1,2,1,0", "0,2,3,0,0", "0,0,1,1,1"})
    void shouldComeToRestAsTheSearchThatLeavesOutNothing(int bids, int takeOvers, int epochsMax, int crashes, int changes) {
        GroupWorld.Bounds bounds = new GroupWorld.Bounds(bids, takeOvers, epochsMax, crashes, changes, 0);
        GroupCast cast = GroupCast.of(changes > 0, false, false, false);
        GroupWorld reduced = new GroupWorld(bounds, cast, "", true, node -> new GroupSubject(cast, node));
        GroupWorld whole = new GroupWorld(bounds, cast, "", false, node -> new GroupSubject(cast, node));
        Search.Outcome small = Search.run(reduced, WHOLE, line -> { });
        Search.Outcome large = Search.run(whole, WHOLE, line -> { });
        assertThat(small.isExhausted()).as(small::story).isTrue();
        assertThat(large.isExhausted()).as(large::story).isTrue();
        assertThat(small.states()).isLessThan(large.states());
        assertThat(reduced.rules.rests).isNotEmpty().isEqualTo(whole.rules.rests);
    }

    @Test
    void shouldHoldInTheFirstFiftyThousandStatesOfTheWholeWorld() {
        Search.Outcome outcome = Search.run(Worlds.WHOLE.open(), new Search.Limits(50_000, 10_000, Double.POSITIVE_INFINITY), line -> { });
        assertThat(outcome.broken()).as(outcome::story).isNull();
        assertThat(outcome.bound()).as("a smaller limit is hidden otherwise: %s", outcome.sentence()).isEqualTo("50,000 states");
    }

    /** Those that take less than 20,000 states; the others by the long run. */
    @ParameterizedTest
    @MethodSource("fastMutations")
    void shouldFindAPlantedBug(Mutation bug) {
        assertThat(bug.search(WHOLE)).as("%s in %s", bug, bug.world()).contains("BROKEN");
    }

    /** Else a bug that no longer fits the sources would be found out by the long run only. */
    @ParameterizedTest
    @MethodSource("slowMutations")
    void shouldStillFindThePlaceOfAPlantedBug(Mutation bug) {
        assertThat(bug.compile()).isNotEmpty();
    }

    static Stream<Mutation> fastMutations() {
        return Mutation.all().stream().filter(mutation -> !mutation.isSlow());
    }

    static Stream<Mutation> slowMutations() {
        return Mutation.all().stream().filter(Mutation::isSlow);
    }
}
