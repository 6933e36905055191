package org.gavel.node.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.text.language.EventLocales;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.node.text.language.Languages;
import org.gavel.protocol.web.EventField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrintLanguagesTest {
    @Test
    void shouldLeaveNoEnglishOnAnyPage() {
        // Each message keeps only its placeholders, after a number of its own. Russian dates have no Latin letters.
        Map<String, String> pseudo = new HashMap<>(Languages.messages("en"));
        pseudo.replaceAll((key, message) -> key.hashCode() + message.replaceAll("(\\{\\{\\w+}})|.", "$1"));
        PrintSamples print = new PrintSamples(
                new GuestLanguage(Locale.forLanguageTag("ru"), pseudo), typed -> "ж".repeat(typed.length()));

        List<String> pages = List.of(
                print.poster(true),
                print.poster(false),
                print.paddleCards(),
                print.lotCards(Optional.empty()),
                print.bills(),
                print.noBills());

        String shown = visibleText(String.join(" ", pages));
        assertThat(shown).doesNotContainPattern("[A-Za-z]");
        assertThat(pseudo.keySet())
                .filteredOn(key -> key.startsWith("print."))
                .allMatch(key -> shown.contains(String.valueOf(key.hashCode())));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            de-DE | 1.800 € | 12,5 % | 1.387,50 € | 4. März 2027
            tr-TR | €1.800  | %12,5  | €1.387,50  | 4 Mart 2027
            en    | €1,800  | 12.5%  | €1,387.50  | March 4, 2027
            """)
    void shouldUseTheFormatsOfTheRegion(String tag, String value, String premium, String total, String day) {
        PrintSamples print = new PrintSamples(GuestLanguage.of(EventLocales.parse(tag)), text -> text);

        assertThat(visibleText(print.lotCards(Optional.empty()))).contains(value, premium);
        assertThat(visibleText(print.bills())).contains(total, day);
    }

    @ParameterizedTest
    @CsvSource({"de-CH, de-CH", "de-JP, de", "sr-Latn-RS, sr-RS", "es-419, es-419", "und, en", "xx-YY, en"})
    void shouldStartFromTheComputersSetting(String setting, String expected) {
        String tag = EventLocales.closestTo(Locale.forLanguageTag(setting)).toLanguageTag();

        assertThat(tag).isEqualTo(expected);
        assertThat(EventField.LANGUAGE.complaint(tag)).isEmpty();
    }

    private static String visibleText(String html) {
        return html.replaceAll("(?s)<style>.*?</style>|<[^>]*>|&#?\\w+;|http://|\u00a0", " ");
    }
}
