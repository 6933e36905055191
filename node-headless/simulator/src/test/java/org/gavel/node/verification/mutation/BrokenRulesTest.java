package org.gavel.node.verification.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that removing each rule causes a failure within a few seeds, and that the same seeds pass with the rule. */
class BrokenRulesTest {
    /** The rules are demonstrated live, so a failure must not take hundreds of seeds to find. */
    private static final int SEEDS_MAX = 40;

    static Stream<String> names() {
        return BrokenRule.NAMES.stream();
    }

    @Tag("release")
    @ParameterizedTest
    @MethodSource("names")
    void shouldFailWithinAFewSeedsOnlyWithoutTheRule(String name) {
        assertThat(new RuleSearch(BrokenRule.named(name).orElseThrow(), seed -> {}).first())
                .isBetween(1L, (long) SEEDS_MAX);
    }

    @Test
    void shouldListEveryPatchOfItsFolder() throws Exception {
        try (Stream<Path> files = Files.list(
                Path.of(ClassLoader.getSystemResource(BrokenRule.FOLDER).toURI()))) {
            assertThat(files.map(f -> f.getFileName().toString())
                            .filter(f -> f.endsWith(Patch.SUFFIX))
                            .map(f -> f.replace(Patch.SUFFIX, "")))
                    .containsExactlyInAnyOrderElementsOf(BrokenRule.NAMES);
        }
    }

    @Tag("release")
    @Test
    void shouldReproduceTheSameFailureFromASeed() {
        RuleSearch search = new RuleSearch(BrokenRule.named("answer-at-once").orElseThrow(), seed -> {});
        RuleFinding found = search.repeat(search.first());
        assertThat(found.broken().wrong())
                .contains(
                        found.broken().bid().bidder() + "'s bid",
                        "#" + found.broken().bid().index(),
                        "is lost");
        assertThat(found.broken().bids()).as("bids that the failure needs").hasSizeLessThan(4);
        assertThat(found.sound().isWrong()).isFalse();
        assertThat(search.repeat(found.seed()).broken()).isEqualTo(found.broken());
    }
}
