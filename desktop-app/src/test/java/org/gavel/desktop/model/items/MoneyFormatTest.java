package org.gavel.desktop.model.items;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MoneyFormatTest {
    private static final MoneyFormat EUROS = new MoneyFormat("€");

    @AfterEach
    void leaveTheEvent() {
        MoneyFormat.use(EventProfile.NONE);
    }

    private static ItemInfo lamp(String currency) {
        return new ItemInfo("lamp", "Banker's lamp", null, 40_00, 5_00, null, null, currency, false);
    }

    @Test
    void shouldWriteOnlyTheAmountsOfAReasonInTheCurrency() {
        assertThat(ReasonCode.LOT_NOT_OPEN.with("1.10").sentence(EUROS::format)).contains("lot 1.10");
        assertThat(ReasonCode.MAXIMUM_BELOW_PRICE.with(125_000).sentence(EUROS::format))
                .endsWith("€1,250");
    }

    @Test
    void shouldShowAnItemInItsOwnCurrencyOrElseInTheEvents() {
        assertThat(MoneyFormat.of(lamp(null))).isEqualTo(MoneyFormat.PLAIN);
        assertThat(MoneyFormat.of(lamp("€"))).isEqualTo(EUROS);

        MoneyFormat.use(EventProfile.NONE.with(new EventChange.SetField(EventField.CURRENCY, "£")));

        assertThat(MoneyFormat.of(lamp(null)).currency()).isEqualTo("£");
        assertThat(MoneyFormat.of(lamp("GBP")).currency()).isEqualTo("£");
        assertThat(MoneyFormat.of(lamp("€"))).isEqualTo(EUROS);
    }

    @Test
    void shouldWriteTheLargestAmountLikeEveryOther() {
        assertThatThrownBy(() -> EUROS.parse("99999999999999.00"))
                .hasMessageContaining("99999999999999.00")
                .hasMessageEndingWith("at most €90,000,000,000,000");
    }
}
