package org.gavel.desktop.model.items;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.gavel.protocol.auction.ReasonCode;
import org.junit.jupiter.api.Test;

class MoneyFormatTest {
    @Test
    void shouldWriteOnlyTheAmountsOfAReasonInTheCurrency() {
        assertThat(ReasonCode.LOT_NOT_OPEN.with("1.10").sentence(SampleItems.MONEY::format))
                .contains("lot 1.10");
        assertThat(ReasonCode.MAXIMUM_BELOW_PRICE.with(125_000).sentence(SampleItems.MONEY::format))
                .endsWith("€1,250");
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
}
