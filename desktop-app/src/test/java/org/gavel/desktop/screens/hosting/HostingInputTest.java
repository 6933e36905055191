package org.gavel.desktop.screens.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Locale;
import org.gavel.protocol.auction.SaleTerms;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class HostingInputTest {
    @ParameterizedTest
    @CsvSource({"de-DE, €", "en-GB, £", "en-US, $", "de-CH, CHF", "es-MX, MXN", "en-CA, CAD", "en, ''", "en-AQ, ''"})
    void shouldSuggestTheCurrencyOfTheRegion(String locale, String sign) {
        assertThat(HostingInput.usualCurrency(Locale.forLanguageTag(locale))).isEqualTo(sign);
    }

    @Test
    void shouldSuggestOnlyCurrenciesThatAnEventAccepts() {
        assertThat(Locale.getAvailableLocales())
                .allMatch(locale -> SaleTerms.isCurrency(HostingInput.usualCurrency(locale)));
    }

    @Test
    void shouldExplainWrongWordsWithoutTechnicalTerms() {
        assertThatThrownBy(() -> HostingInput.words("amber kite"))
                .hasMessage("Type exactly five words, with spaces between them.");
        assertThatThrownBy(() -> HostingInput.words("amber kite lemon otterr wire"))
                .hasMessage("The word 'otterr' is not in Gavel's word list; did you mean 'otter'?");
    }
}
