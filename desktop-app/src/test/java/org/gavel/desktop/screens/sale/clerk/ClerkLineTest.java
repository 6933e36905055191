package org.gavel.desktop.screens.sale.clerk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.protocol.auction.SaleWord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClerkLineTest {
    private static SaleModel sale(String way) {
        SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);
        sale.update(
                List.of(), SampleSale.waiting(way, 20, SampleSale.ME).open(3).info(), 0);
        return sale;
    }

    private static SaleWord read(String typed, SaleModel sale, long askingCents) {
        return ClerkLine.read(typed, sale, askingCents).command();
    }

    @Test
    void shouldReadWhatAClerkTypes() {
        SaleModel live = sale("live");
        assertThat(read("17", live, 4_700)).isEqualTo(SaleWord.bid("3", 4_700, 17));
        assertThat(read(" 17 130", live, 4_700)).isEqualTo(SaleWord.bid("3", 13_000, 17));
        assertThat(read("17 Anna Berger", live, 4_700)).isEqualTo(SaleWord.paddle(17, "Anna Berger"));
        assertThat(read("#12", live, -1)).isEqualTo(SaleWord.next("12"));
        assertThat(read("#3 17 130", sale("silent"), -1)).isEqualTo(SaleWord.bid("3", 13_000, 17));
        assertThat(read("#3 17", sale("silent"), -1)).isEqualTo(SaleWord.bid("3", 1_000, 17));
    }

    @Test
    void shouldTellAMaximumFromAGuestNamedMax() {
        SaleModel timed = sale("timed");
        assertThat(read("17 max 1,250", timed, 4_700)).isEqualTo(SaleWord.maximum("3", 125_000, 17));
        assertThat(read("#3 17 Max 200", sale("silent"), -1)).isEqualTo(SaleWord.maximum("3", 20_000, 17));
        assertThat(read("17 Max", timed, 4_700)).isEqualTo(SaleWord.paddle(17, "Max"));
        assertThat(read("17 Max Berger", sale("silent"), -1)).isEqualTo(SaleWord.paddle(17, "Max Berger"));
        assertThatThrownBy(() -> read("17 max 200", sale("silent"), -1)).hasMessageContaining("#12 17 max 200");
        assertThatThrownBy(() -> read("17 buy", timed, 4_700)).hasMessageContaining("cannot be bought now");
    }

    @Test
    void shouldApplyACommandOnlyToTheLotThatItNames() {
        SaleModel live = sale("live");
        assertThat(read("#1 undo", live, 4_700)).isEqualTo(SaleWord.undo("1", ""));
        assertThat(read("#2 withdraw broken", live, 4_700)).isEqualTo(SaleWord.withdraw("2", "broken"));
        assertThat(read("#2 Restore", live, 4_700)).isEqualTo(SaleWord.restore("2"));
        assertThat(read("#3 close", sale("silent"), -1)).isEqualTo(SaleWord.closeLots("3"));
        assertThat(read("#3 shorten 2m", sale("silent"), -1)).isEqualTo(SaleWord.moveEnd("3", -120_000));
    }

    @Test
    void shouldReadTheTerminalsCommandsAfterASlash() {
        assertThat(read("/close all", sale("silent"), -1)).isEqualTo(SaleWord.closeLots(""));
        assertThat(read("/desk close", sale("live"), -1)).isEqualTo(SaleWord.closeDesk());
    }

    @Test
    void shouldNotTakeAnAmountWithItsSymbolForAName() {
        assertThat(read("17 €130", sale("live"), 4_700)).isEqualTo(SaleWord.bid("3", 13_000, 17));
    }

    @ParameterizedTest
    @CsvSource({
        "live, 17, -1, No lot is open",
        "live, 0, 100, A paddle number must be",
        "live, 17000, 100, A paddle number must be",
        "live, #99, 100, no lot '99'",
        "live, 17 1.2345, 100, decimals",
        "live, #3 end, 100, not a command for a lot",
        "silent, 17, 100, start with the lot",
        "silent, #3, 100, Add the paddle"
    })
    void shouldSayWhatIsWrong(String way, String typed, long askingCents, String sentence) {
        assertThatThrownBy(() -> read(typed, sale(way), askingCents))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(sentence);
    }
}
