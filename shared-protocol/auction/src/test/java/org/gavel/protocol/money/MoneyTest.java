package org.gavel.protocol.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;

class MoneyTest {
    @ParameterizedTest
    @CsvSource({"125,12500", "125.00,12500", "125.5,12550", "125.05,12505", "0,0", "0.01,1", "007,700", "90000000000000,9000000000000000",
        "90000000000000.00,9000000000000000"})
    void shouldReadWhatPeopleType(String text, long cents) {
        assertThat(Money.parse(text)).isEqualTo(cents);
    }

    @ParameterizedTest
    @NullAndEmptySource
    void shouldRefuseNothingAtAll(String text) {
        assertThatThrownBy(() -> Money.parse(text)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("empty");
    }

    @Test
    void shouldShortenAndCleanWhatItQuotes() {
        assertThatThrownBy(() -> Money.parse("x\u001b[2J" + "9".repeat(500))).hasMessageStartingWith("'x?[2J").message().hasSizeLessThan(120);
    }

    @ParameterizedTest
    @CsvSource({"12500,125.00", "1,0.01", "10,0.10", "0,0.00", "-1,-0.01", "-150,-1.50", "9000000000000000,90000000000000.00"})
    void shouldFormatWithTwoDecimals(long cents, String text) {
        assertThat(Money.format(cents)).isEqualTo(text);
    }
}
