package org.gavel.protocol.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.protocol.notation.TimeSpans;
import org.gavel.protocol.text.Names;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AmountGrammarTest {
    private static final long MAX = 9_000_000_000_000_000L;

    private static long parse(String text) {
        return Money.parse(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "125|12500",
                "125.5|12550",
                "125,5|12550",
                "125,50|12550",
                "1.25|125",
                " 125 |12500",
                "125\u00a0|12500",
                "007|700",
                ".50|50",
                ",5|50",
                "1 250|125000",
                "1\u00a0250|125000",
                "1\u202f250,50|125050",
                "1\u2009250|125000",
                "1'250|125000",
                "1\u2019250.50|125050",
                "1_250|125000",
                "1,250.00|125000",
                "1.250,00|125000",
                "1,250.5|125050",
                "1.250.000|125000000",
                "1,250,000.05|125000005",
                "1.250.000,05|125000005",
                "1,25,000|12500000",
                "12,34,567.80|123456780",
                "125 \u20ac|12500",
                "\u20ac125|12500",
                "\u20ac 125,50|12550",
                "EUR 125|12500",
                "eur125|12500",
                "125 EUR|12500",
                "$125|12500",
                "$1,250.00|125000",
                "US$125|12500",
                "125 US$|12500",
                "R$ 1.250,50|125050",
                "CHF 1'250.50|125050",
                "Fr. 125.50|12550",
                "Fr.125|12500",
                "$125 CAD|12500",
                "125 kr.|12500",
                "125 z\u0142|12500",
                "\u20b91,25,000|12500000",
                "1,250,000\u5186|125000000",
                "125 \uc6d0|12500",
                "125.50 \u5143|12550",
                "125 \u0111|12500",
                "125,-|12500",
                "125.-|12500",
                "125,\u2013 \u20ac|12500",
                "125,-- EUR|12500",
                "$.50|50",
                "\u0661\u0662\u0665|12500",
                "\u0661\u066c\u0662\u0665\u0660\u066b\u0665|125050",
                "\u06f1\u06f2\u06f5|12500",
                "\u0967\u0968\u096b.\u096b\u0966|12550",
                "\uff11\uff12\uff15\uff0e\uff15|12550",
                "\uffe5\uff11\uff0c\uff12\uff15\uff10\uff0c\uff10\uff10\uff10|125000000",
                "\u200f\u0661\u0662\u0665\u200f|12500"
            })
    void shouldReadWhatHasOneMeaning(String text, long cents) {
        assertThat(parse(text)).isEqualTo(cents);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1.250|can mean 1250 or 1.250; type 1250 or 1.25",
                "\u20ac1.250|type 1250 or 1.25",
                "12.500 $|type 12500 or 12.50",
                "1.234|can mean 1234 or 1.234; type 1234 or 1.23"
            })
    void shouldRefuseWhatHasTwoMeaningsAndOfferBoth(String text, String sentence) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("'" + text + "'")
                .hasMessageEndingWith(sentence);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "1,25,0|wrong places",
                "12.345,6.7|wrong places",
                "1.2.3|wrong places",
                "12 50|wrong places",
                "1 25|wrong places",
                "1,250,00|wrong places",
                "1.250'00|wrong places",
                "1, 250|wrong places",
                "125 50|wrong places",
                "1.250 000|wrong places",
                "5.|wrong places",
                "5,|wrong places",
                ".|wrong places",
                "1,0000,000|wrong places",
                "0.125|3 decimals",
                "0,000|3 decimals",
                "1250.000|3 decimals",
                "1.2345|4 decimals",
                "1,250.125|3 decimals",
                "1 250,125|3 decimals",
                "-1|negative",
                "\u2212125|negative",
                "+5|full amount",
                "1e3|exponent",
                "1E3|exponent",
                "1.5e3|exponent",
                "abc|not a number",
                "1x|the full amount",
                "NaN|not a number",
                "0x10|the full amount",
                "\u00b2|not a number",
                "125 lamps|the full amount",
                "1/2|the full amount",
                "\u20ac|not a number",
                "5k|the full amount",
                "5 k\u20ac|the full amount",
                "5M\u20ac|the full amount",
                "5 Mio|the full amount",
                "50p|0.50",
                "50 ct|the full amount",
                "50\u00a2|the full amount",
                "\u00a250|the full amount",
                "50 %|the full amount",
                "90000000000000.01|too large",
                "99999999999999999999999999|too large"
            })
    void shouldRejectInvalidInputWithTheMistakeAndTheRemedy(String text, String mistake) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(mistake)
                .hasMessageStartingWith("'" + text + "'")
                .message()
                .matches("(?s).*(write|an amount is at most).*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "\u00a0", "\u200e"})
    void shouldSayThatNothingWasTyped(String text) {
        assertThatThrownBy(() -> parse(text)).hasMessageContaining("empty");
    }

    @Test
    void shouldReadBackWhatItPrints() {
        for (long cents = 1; cents <= MAX && cents > 0; cents = cents * 7 + 3) {
            assertThat(parse(Money.format(cents))).isEqualTo(cents);
        }
        assertThat(parse(Money.format(MAX))).isEqualTo(MAX);
    }

    /** Turkish has a different lower-case i, and Arabic and Thai may use other digits. */
    @Test
    void shouldReadAndPrintTheSameUnderEveryDefaultLocale() {
        Locale before = Locale.getDefault();
        try {
            for (Locale locale : Locale.getAvailableLocales()) {
                Locale.setDefault(locale);
                assertThat(Money.format(parse("CHF 1'250.50"))).as("%s", locale).isEqualTo("1250.50");
                assertThat(TimeSpans.parse("1 MIN 30", 1, MAX)).as("%s", locale).isEqualTo(90_000);
                assertThat(Names.key("IRIS")).as("%s", locale).isEqualTo("iris");
            }
        } finally {
            Locale.setDefault(before);
        }
    }

    /** Covers the formats in which spreadsheets, shops and banks in every locale write an amount with cents. */
    @Tag("ci")
    @Test
    void shouldReadWhatEveryLocaleWrites() {
        Map<String, Long> written = new TreeMap<>();
        for (Locale locale : Locale.getAvailableLocales()) {
            if (locale.getCountry().isEmpty() || !locale.getScript().isEmpty()) {
                continue; // This locale has the same format as an earlier one.
            }
            for (NumberFormat format :
                    List.of(NumberFormat.getInstance(locale), NumberFormat.getCurrencyInstance(locale))) {
                format.setMinimumFractionDigits(2);
                for (long cents : new long[] {5, 125_025, 123_456_789}) {
                    written.put(format.format(BigDecimal.valueOf(cents, 2)), cents);
                }
            }
        }
        List<String> refused = new ArrayList<>();
        written.forEach((text, cents) -> {
            try {
                assertThat(parse(text)).as(text).isEqualTo(cents);
            } catch (IllegalArgumentException e) {
                refused.add(text);
            }
        });
        // The rejected formats mostly have one-letter currencies, which could mean thousands.
        assertThat(refused).as("of %d", written.size()).hasSizeLessThan(written.size() / 10);
    }
}
