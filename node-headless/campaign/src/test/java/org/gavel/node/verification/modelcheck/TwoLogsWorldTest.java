package org.gavel.node.verification.modelcheck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.gavel.node.verification.modelcheck.TwoLogsWorld.Bounds;
import org.gavel.node.verification.modelcheck.TwoLogsWorld.Rule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Model checks the start of an auction across the ring's log and its own. {@link TwoLogsCampaign} covers configuration
 * changes (docs/internals/model-checking.md).
 */
@Tag("ci")
class TwoLogsWorldTest {
    private static final Search.Limits WHOLE = new Search.Limits(5_000_000, 10_000, 120);

    @Tag("release")
    @Test
    void shouldLoseNoBidAndSellNothingTwice() {
        Search.Outcome outcome = Search.run(new TwoLogsWorld(Set.of(), new Bounds(false, 2, 1, 1)), WHOLE, line -> {});
        assertThat(outcome.broken()).as(outcome::story).isNull();
        assertThat(outcome.isExhausted()).as(outcome::sentence).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"ELECT_IS_READ", "LAPSE_COMES_FIRST", "MADE_ONCE"})
    void shouldFailWithout(Rule rule) {
        Search.Outcome outcome = Search.run(
                new TwoLogsWorld(Set.of(rule), new Bounds(rule == Rule.MADE_ONCE, 3, 1, 1)), WHOLE, line -> {});
        assertThat(outcome.broken()).as("%s: %s", rule, outcome.sentence()).isNotNull();
    }
}
