package org.gavel.node.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.gavel.node.clerk.ClerkSyntax;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.client.ReportedOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SaleSentencesTest {
    private final SaleSentences sentences = new SaleSentences(cents -> cents + " ct", Map.of(7, "Mika"));

    @Test
    void shouldUseTheAmountsAndGuestsOfTheFrontEnd() {
        assertThat(sentences.describe(sold(7))).isEqualTo("lot 12 is sold to Mika for 4500 ct");
        assertThat(sentences.describe(sold(8))).isEqualTo("lot 12 is sold to paddle 8 for 4500 ct");
    }

    @ParameterizedTest
    @EnumSource(
            names = {"BID", "MAXIMUM", "BUY_NOW", "UNKNOWN"},
            mode = EnumSource.Mode.EXCLUDE)
    void shouldWordEveryStepOfASale(SaleAction action) {
        assertThat(sentences.describe(ReportedOutcome.ofFields("type", action.word(), "lot", "12", "name", "Ben")))
                .contains(" ");
    }

    @Test
    void shouldShowEveryWordOfAClerkInTheHelp() {
        assertThat(ClerkSyntax.help()).contains(ClerkSyntax.allWords());
    }

    private static ReportedOutcome sold(int paddle) {
        return ReportedOutcome.ofFields("type", "sold", "lot", "12", "paddle", paddle, "priceCents", 45_00);
    }
}
