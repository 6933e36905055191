package org.gavel.node.text.language;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Checks Java's amounts. {@code LanguagesInBrowserTest} compares the same samples with the page's. */
class RegionalAmountsTest {
    @Test
    void shouldReadEveryAmountThatItWrites() {
        for (RegionalAmount sample : RegionalAmount.samples()) {
            assertThat(sample.read(sample.written())).as("%s", sample).isEqualTo(sample.cents());
        }
    }
}
