package org.gavel.protocol.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs the examples in amounts.json, which the bidding page's tests run as well. */
class SharedAmountsTest {
    private static JsonArray examples(String name) throws IOException {
        try (Reader file = new InputStreamReader(
                SharedAmountsTest.class.getResourceAsStream("amounts.json"), StandardCharsets.UTF_8)) {
            JsonArray examples = JsonParser.parseReader(file).getAsJsonObject().getAsJsonArray(name);
            assertThat(examples).isNotEmpty();
            return examples;
        }
    }

    @Test
    void shouldReadAmountsAsPeopleTypeThem() throws IOException {
        for (JsonElement example : examples("read")) {
            JsonArray row = example.getAsJsonArray();
            assertThat(Money.parse(row.get(0).getAsString()))
                    .as("%s", row)
                    .isEqualTo(row.get(1).getAsLong());
        }
    }

    @Test
    void shouldNameBothReadingsOfAnAmbiguousAmount() throws IOException {
        for (JsonElement typed : examples("ambiguous")) {
            assertThatThrownBy(() -> Money.parse(typed.getAsString()), "%s", typed)
                    .hasMessageContaining("can mean");
        }
    }

    @Test
    void shouldRefuseTextThatMayMeanAnotherAmount() throws IOException {
        for (JsonElement typed : examples("refused")) {
            assertThatThrownBy(() -> Money.parse(typed.getAsString()), "%s", typed)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void shouldReadAnyNameOfTheExpectedCurrency() throws IOException {
        for (JsonElement example : examples("sameCurrency")) {
            JsonArray row = example.getAsJsonArray();
            assertThat(Money.parse(row.get(1).getAsString(), row.get(0).getAsString()))
                    .as("%s", row)
                    .isEqualTo(5_00);
        }
        assertThat(Money.parse("Rs 5", "₹")).isEqualTo(5_00);
        assertThat(Money.parse("C$5", "CAD")).isEqualTo(5_00);
    }

    @Test
    void shouldReadEachCountrysOwnSymbolAsItsCurrency() {
        Stream.of(Locale.getAvailableLocales())
                .filter(locale -> locale.getCountry().length() == 2)
                .map(DecimalFormatSymbols::getInstance)
                .filter(symbols -> Currencies.isRecognised(symbols.getCurrencySymbol()))
                .filter(symbols -> !symbols.getInternationalCurrencySymbol().equals("XXX"))
                .forEach(symbols -> assertThat(Currencies.objection(
                                symbols.getCurrencySymbol(), symbols.getInternationalCurrencySymbol()))
                        .isEmpty());
    }

    /** The page's tests use these spellings in place of a node. */
    @Test
    void shouldHaveTheSpellingsThatANodeSends() throws IOException {
        for (JsonElement example : examples("spellings")) {
            JsonArray row = example.getAsJsonArray();
            assertThat(Currencies.spellings(row.get(0).getAsString()))
                    .containsAll(List.of(row.get(1).getAsString().split(" ")));
        }
    }

    @Test
    void shouldNotTakeThreeDecimalsForThousands() throws IOException {
        for (JsonElement example : examples("thousandths")) {
            JsonArray row = example.getAsJsonArray();
            for (AmountNotation notation : List.of(AmountNotation.TERMINAL, AmountNotation.of(Locale.GERMANY))) {
                assertThatThrownBy(
                                () -> notation.parse(
                                        row.get(1).getAsString(), row.get(0).getAsString()),
                                "%s",
                                row)
                        .hasMessageContaining("can mean");
            }
        }
        assertThatThrownBy(() -> TypedAmount.parse("12,500 DT")).hasMessageContaining("can mean");
    }

    @Test
    void shouldShowNoDecimalsWhereIso4217HasNone() {
        assertThat(Stream.of("₫", "₲", "FCFA", "￦", "¥", "XOF").map(Money::decimals))
                .containsOnly(0);
        assertThat(Stream.of("$", "kr", "Fr.", "DT", "Tokens", "").map(Money::decimals))
                .containsOnly(2);
    }

    @Test
    void shouldRefuseAnotherCurrency() throws IOException {
        for (JsonElement example : examples("otherCurrency")) {
            String currency = example.getAsJsonArray().get(0).getAsString();
            String typed = example.getAsJsonArray().get(1).getAsString();
            for (AmountNotation notation : List.of(AmountNotation.TERMINAL, AmountNotation.of(Locale.GERMANY))) {
                assertThatThrownBy(() -> notation.parse(typed, currency), "%s", example)
                        .hasMessageContaining("is not in " + currency);
            }
        }
    }

    @Test
    void shouldReadWhatItDisplays() throws IOException {
        for (JsonElement example : examples("displayed")) {
            JsonArray row = example.getAsJsonArray();
            String currency = row.get(0).getAsString();
            assertThat(Money.display(row.get(1).getAsLong(), currency))
                    .isEqualTo(row.get(2).getAsString());
            assertThat(Money.parse(row.get(2).getAsString(), currency))
                    .isEqualTo(row.get(1).getAsLong());
        }
    }

    @Test
    void shouldWriteACodeOnAScreenAsOnABill() {
        for (String currency : List.of("GBP", "JPY", "Tokens", "")) {
            assertThat(Money.display(42_00, currency)).isEqualTo(Money.billed(42_00, currency));
        }
    }

    @Test
    void shouldNotGuessWhatACommaMeansInAFile() {
        assertThatThrownBy(() -> Money.parseFromFile("1,250")).hasMessageContaining("can mean 1250 or 1.250");
    }
}
