package org.gavel.desktop.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MoneyFormatTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "€|5500|€55",
                "€|125000|€1,250",
                "€|125005|€1,250.05",
                "CHF|123456750|CHF 1,234,567.50",
                "Tokens|300000|Tokens 3,000",
                "''|125000|1,250.00",
                "''|0|0.00"
            })
    void shouldReadWhatItWrites(String currency, long cents, String text) {
        MoneyFormat money = new MoneyFormat(currency);

        assertThat(money.format(cents)).isEqualTo(text);
        assertThat(money.parse(text)).isEqualTo(cents);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1250", "1,250", "1 250", "1.250,00", "1250 €", " € 1,250 ", "1250,-"})
    void shouldReadAmountsAsPeopleWriteThem(String text) {
        assertThat(SampleItems.MONEY.parse(text)).isEqualTo(125_000);
    }

    @Test
    void shouldNotGuessWhetherAPointSeparatesThousands() {
        assertThatThrownBy(() -> SampleItems.MONEY.parse("1.250")).hasMessageContaining("can mean");
    }

    @Test
    void shouldRewriteOnlyTheAmountsOfASentence() {
        assertThat(SampleItems.MONEY.reformat("Bid 7 of view 1.5 at 10.10.10.10 is below 1250.00."))
                .isEqualTo("Bid 7 of view 1.5 at 10.10.10.10 is below €1,250.");
    }

    @Test
    void shouldGiveNoCurrencyToAnItemFromAnItemsFile() {
        assertThat(SampleItems.money("lamp", "Banker's lamp").currency()).isEqualTo("€");
        assertThat(SampleItems.money("lamp", "Desk lamp")).isEqualTo(MoneyFormat.PLAIN);
    }

    @Test
    void shouldWriteTheLargestAmountLikeEveryOther() {
        assertThatThrownBy(() -> SampleItems.MONEY.parse("99999999999999.00"))
                .hasMessageContaining("99999999999999.00")
                .hasMessageEndingWith("at most €90,000,000,000,000");
    }

    @Test
    void shouldLeaveLotNumbersAsTheyAre() {
        assertThat(new MoneyFormat("€").reformat("Lot 1.10 is at 1.10; see lot A2.50, fair-1/1.10 or 'close 1.10'"))
                .isEqualTo("Lot 1.10 is at €1.10; see lot A2.50, fair-1/1.10 or 'close 1.10'");
    }
}
