package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GrandTotalTest {
    private final Evening evening = new Evening().sale("live", "€", 100).sell("live", "1", 4, "Zoe", 100_00);

    @Test
    void shouldAddUpEverySourceAndSayWhereTheMoneyIs() {
        SaleResult.Bid ticket = new SaleResult.Bid(Bidder.inTheRoom("live", 5, "Ben"), 50_00);
        evening.lot(
                "live",
                SaleResult.Lot.sold("2", "Appeal", "Bakery", ticket, null, 1).withDetails(0, true));
        evening.record(evening.changes().charge(evening.guest("4"), "Donation", 7_00, "€"));
        evening.record(evening.changes().pay(evening.guest("4"), PaymentMethod.CASH, 17_00, "€"));
        evening.record(evening.changes().pay(evening.guest("5"), PaymentMethod.CARD, 60_00, null));

        assertThat(evening.ledger().grandTotals()).singleElement().satisfies(total -> {
            assertThat(total.raisedCents()).isEqualTo(167_00);
            assertThat(total.sources())
                    .extracting(GrandTotal.Figure::cents)
                    .containsExactly(100_00L, 50_00L, 10_00L, 7_00L);
            assertThat(total.settlement())
                    .extracting(GrandTotal.Figure::cents)
                    .containsExactly(17_00L, 60_00L, 100_00L, -10_00L);
            assertThat(total.donors()).containsExactly(new Proceeds("Bakery", "€", 1, 0, 50_00));
        });
    }

    @Test
    void shouldKeepCurrenciesApartAndLeaveACancelledSaleOut() {
        evening.sale("silent", "eur", 0)
                .sell("silent", "1", 4, "", 5_00)
                .sale("tokyo", "¥", 0)
                .sell("tokyo", "1", 4, "", 900_00);
        assertThat(evening.ledger().grandTotals())
                .extracting(GrandTotal::raisedCents)
                .containsExactly(115_00L, 900_00L);

        evening.record(evening.changes().cancel("live"));
        assertThat(evening.ledger().isCancelled("live")).isTrue();
        assertThat(evening.ledger().grandTotals())
                .extracting(GrandTotal::raisedCents)
                .containsExactly(5_00L, 900_00L);

        evening.record(evening.changes().exclude("live", false));
        assertThat(evening.ledger().isCancelled("live")).isFalse();
    }
}
