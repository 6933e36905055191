package org.gavel.node.text.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.Locale;
import org.gavel.protocol.money.AmountFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks Java's amounts. {@code LanguagesInBrowserTest} compares the same samples with the page's. */
class RegionalAmountsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            en    | €12,500.50  | 12.500 | 12.5%  | March 4, 2027
            en-DE | 12.500,50 € | 12,500 | 12,5%  | 4 March 2027
            en-ES | 12.500,50 € | 12,500 | 12,5%  | 4 March 2027
            en-FR | 12 500,50 € | 12,500 | 12,5%  | 4 March 2027
            en-NL | € 12.500,50 | 12,500 | 12,5%  | 4 March 2027
            en-CH | € 12’500.50 | 12.500 | 12.5%  | 4 March 2027
            en-ZA | €12 500,50  | 12.500 | 12,5%  | 4 March 2027
            en-IN | €12,500.50  | 12.500 | 12.5%  | 4 March 2027
            de-AT | € 12.500,50 | 12,500 | 12,5 % | 4. März 2027
            es-MX | €12,500.50  | 12.500 | 12.5 % | 4 de marzo de 2027
            fr-CH | 12 500.50 € | 12,500 | 12.5 % | 4 mars 2027
            nl-BE | € 12.500,50 | 12,500 | 12,5%  | 4 maart 2027
            """)
    void shouldWriteABillAlikeOnEveryJavaVersion(
            String tag, String amount, String ambiguous, String percent, String date) {
        GuestLanguage words = GuestLanguage.of(EventLocales.parse(tag));

        assertThat(words.amounts().billed(12_500_50, "€")).isEqualTo(amount.replace(' ', '\u00a0'));
        assertThat(words.percent(125)).isEqualTo(percent.replace(' ', '\u00a0'));
        assertThat(words.date(LocalDate.of(2027, 3, 4))).isEqualTo(date);
        assertThatThrownBy(() -> words.amounts().parse(ambiguous, "€")).hasMessageContaining("type 12500 or 12");
    }

    @ParameterizedTest
    @ValueSource(strings = {"١٬٢٥٠٫٥٠", "۱۲۵۰٫۵", "१२५०.५०", "１，２５０．５０", "๑๒๕๐,๕ €", "১২৫০.৫"})
    void shouldReadTheDigitsOfEveryScript(String typed) {
        assertThat(new AmountFormat(Locale.GERMANY).parse(typed, "€")).isEqualTo(1_250_50);
    }

    @Test
    void shouldReadEveryAmountThatItWrites() {
        for (RegionalAmount sample : RegionalAmount.samples()) {
            assertThat(sample.read(sample.written())).as("%s", sample).isEqualTo(sample.cents());
        }
    }
}
