package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how amounts are shown, rounded and added. */
class AmountTest {
    @ParameterizedTest
    @CsvSource({
        "1250,€,€12.50",
        "-5,$,-$0.05",
        "100000,¥,¥1000",
        "100000,jpy,1000 jpy",
        "100050,JPY,1000.50 JPY",
        "1250,CHF,12.50 CHF",
        "1250,'',12.50",
        "-100000,円,-1000 円"
    })
    void shouldShowTheDecimalsOfTheCurrency(long cents, String currency, String text) {
        assertThat(Amount.format(cents, currency)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "1005,100,€,101",
        "1004,100,€,100",
        "100500,100,¥,10100",
        "100400,100,¥,10000",
        "9000000000000000,1000,JPY,9000000000000000"
    })
    void shouldRoundThePremiumToTheSmallestUnit(long price, int permille, String currency, long premium) {
        assertThat(Amount.premiumCents(price, permille, currency)).isEqualTo(premium);
    }

    @Test
    void shouldAddOnlyAmountsOfOneCurrency() {
        assertThat(Amount.totals(Stream.of(new Amount(1, "€"), new Amount(2, "¥"), new Amount(4, "eur"))))
                .containsExactly(new Amount(5, "€"), new Amount(2, "¥"));
        assertThat(Amount.add(Long.MAX_VALUE - 1, 5)).isEqualTo(Long.MAX_VALUE);
    }
}
