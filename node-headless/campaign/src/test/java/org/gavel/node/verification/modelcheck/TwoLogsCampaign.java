package org.gavel.node.verification.modelcheck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.gavel.node.verification.modelcheck.TwoLogsWorld.Bounds;
import org.gavel.node.verification.modelcheck.TwoLogsWorld.Rule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Model checks configuration changes in a running auction. These searches take minutes, so the build does not run them
 * (docs/internals/model-checking.md).
 */
class TwoLogsCampaign {
    private static final Search.Limits LIMITS = new Search.Limits(
            Long.getLong("worlds.states", 100_000_000), 10_000, Integer.getInteger("worlds.seconds", 1_800));
    private static final Bounds BOUNDS = new Bounds(true, Integer.getInteger("worlds.epochs", 2), 1, 1);

    @Test
    void shouldLoseNoBid() {
        Search.Outcome outcome = Search.run(new TwoLogsWorld(Set.of(), BOUNDS), LIMITS, System.out::println);
        System.out.println(outcome.sentence());
        assertThat(outcome.broken()).as(outcome::story).isNull();
        assertThat(outcome.isExhausted()).as(outcome::sentence).isTrue();
    }

    /** Prints what fails without each rule. A rule whose removal breaks nothing would be unnecessary. */
    @ParameterizedTest
    @EnumSource(names = {"OVER_ONCE_KNOWN", "OVER_NAMES_THE_COPY", "COUNTED_STAYS"})
    void shouldFailWithout(Rule rule) {
        Search.Outcome outcome = Search.run(new TwoLogsWorld(Set.of(rule), BOUNDS), LIMITS, line -> {});
        System.out.println(rule + ": " + outcome.story());
        assertThat(outcome.broken()).as("%s: %s", rule, outcome.sentence()).isNotNull();
    }
}
