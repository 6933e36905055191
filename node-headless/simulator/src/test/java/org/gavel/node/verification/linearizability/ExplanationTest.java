package org.gavel.node.verification.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import org.gavel.node.verification.linearizability.AuctionVerdict.Verdict;
import org.gavel.node.verification.linearizability.Contradiction.Role;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the answers named in an explanation contradict each other, whatever the other answers were. */
class ExplanationTest {
    private static final int SEEDS = 25;
    private static final int OPERATIONS = 14;
    private final HistoryChecker checker = new HistoryChecker(20_000);

    @ParameterizedTest
    @MethodSource("org.gavel.node.verification.linearizability.MutatedHistoriesTest#mutations")
    void shouldNameAnswersThatCannotAllBeRight(String mutation) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            AuctionHistory right = new RandomHistory(seed, OPERATIONS, 2 + (int) seed % 7, 0).make();
            List<Operation> wrong = Mutations.ALL.get(mutation).apply(right.operations(), new SplittableRandom(seed));
            if (wrong == null) {
                continue;
            }
            Contradiction found = checker.check(new AuctionHistory(
                            right.auction(), right.terms(), wrong, new LineDetails(new ClientIds()), null, List.of()))
                    .contradiction();
            assertThat(found.sentence()).doesNotContain("does not fit any order");
            List<Contradiction.Bar> named = found.bars().stream()
                    .filter(bar -> bar.role() != Role.AROUND)
                    .toList();
            if (named.size() > 1) {
                List<Operation> alone = wrong.stream()
                        .map(o -> named.stream().anyMatch(bar -> bar.lines().endsWith(" " + o.returnedAt()))
                                ? o
                                : o.asOf(0))
                        .filter(o -> o.op() != Op.RESULT || o.isAnswered())
                        .toList();
                assertThat(checker.check(new AuctionHistory(
                                        right.auction(),
                                        right.terms(),
                                        alone,
                                        new LineDetails(new ClientIds()),
                                        null,
                                        List.of()))
                                .verdict())
                        .as("seed " + seed + ", " + found.sentence())
                        .isNotEqualTo(Verdict.OK);
            }
        }
    }
}
