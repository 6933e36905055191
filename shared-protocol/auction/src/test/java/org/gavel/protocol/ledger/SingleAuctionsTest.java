package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SingleAuctionsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            €   | 0   | ''  | 0    | Ann €20.00
            CHF | 0   | CHF | 2000 | Ann 0.00 CHF
            ''  | 0   | ''  | 0    | Ann 20.00
            €   | 0   | ''  | 2000 | Ann 0.00
            €   | 0   | ''  | 500  | Ann 15.00
            €   | 500 | ''  | 500  | Ann €20.00, Ann 0.00
            €   | 500 | ''  | 2500 | Ann 0.00
            """)
    void shouldBillInTheEventsCurrencyUnlessPaidWithoutOne(
            String currency, long extraCents, String paidIn, long paidCents, String balances) {
        Evening evening = new Evening().single("lamp", new Uid(5), "Ann", 20_00);
        Bidder ann = evening.guest("Ann").bidders().get(0);
        if (extraCents > 0) {
            evening.record(new Change.Charge(ann, "Dinner", new Amount(extraCents, ""), true));
        }
        if (paidCents > 0) {
            evening.record(new Change.Payment(
                    ann,
                    PaymentMethod.CASH,
                    List.of(new Amount(paidCents, paidIn)),
                    evening.entries().size()));
        }

        List<SaleResult> sales =
                SingleAuctions.inCurrency(currency, Map.of(), evening.sales(), evening.entries(), List.of());

        assertThat(Ledger.of(sales, evening.entries()).bills())
                .map(bill -> bill.guest().label() + " " + bill.format(bill.balanceCents()))
                .containsExactlyInAnyOrder(balances.split(", "));
    }

    @Test
    void shouldKeepOnlyWhatWasPaidWithoutACurrency() {
        Evening evening = new Evening().single("lamp", new Uid(5), "Ann", 20_00);
        pay(evening, 20_00, "");
        evening.single("vase", new Uid(5), "Ann", 30_00);
        assertThat(balancesInEuros(evening)).containsExactlyInAnyOrder("0.00", "€30.00");

        pay(evening, 30_00, "€");
        assertThat(balancesInEuros(evening)).containsExactlyInAnyOrder("0.00", "€0.00");
    }

    @Test
    void shouldNotMistakeARefundThatIsDueForThePayment() {
        Evening evening = new Evening().single("lamp", new Uid(5), "Ann", 20_00);
        pay(evening, 20_00, "€");
        pay(evening, 5_00, "");
        assertThat(balancesInEuros(evening)).hasSize(2).contains("€0.00");

        evening.record(
                new Change.Charge(evening.guest("Ann").bidders().get(0), "Dinner", new Amount(10_00, "€"), true));
        assertThat(balancesInEuros(evening)).hasSize(2).contains("€10.00");
    }

    @Test
    void shouldMatchAnEarlierPaymentToTheAuctionThatItEquals() {
        Evening evening =
                new Evening().single("lamp", new Uid(5), "Ann", 30_00).single("vase", new Uid(5), "Ann", 20_00);
        pay(evening, 20_00, "");
        assertThat(balancesInEuros(evening)).containsExactlyInAnyOrder("0.00", "€30.00");
    }

    @Test
    void shouldNotGiveAnEarlierPaymentToALaterPurchaseOfTheSameAmount() {
        Evening evening =
                new Evening().single("lamp", new Uid(5), "Ann", 20_00).single("vase", new Uid(5), "Ann", 30_00);
        pay(evening, 50_00, "");
        evening.single("clock", new Uid(5), "Ann", 50_00);

        assertThat(SingleAuctions.inCurrency("€", Map.of(), evening.sales(), evening.entries(), List.of()))
                .map(SaleResult::currency)
                .containsExactly("", "", "€");
    }

    @Test
    void shouldKeepAPartPaymentWhenSomethingElseIsPaidInTheEventsCurrency() {
        Evening evening = new Evening().single("lamp", new Uid(5), "Ann", 20_00);
        pay(evening, 5_00, "");
        evening.record(
                new Change.Charge(evening.guest("Ann").bidders().get(0), "Dinner", new Amount(25_00, "€"), true));
        pay(evening, 25_00, "€");

        assertThat(balancesInEuros(evening)).containsExactlyInAnyOrder("15.00", "€0.00");
    }

    private static void pay(Evening evening, long cents, String currency) {
        evening.record(new Change.Payment(
                evening.guest("Ann").bidders().get(0),
                PaymentMethod.CASH,
                List.of(new Amount(cents, currency)),
                evening.entries().size()));
    }

    private static Stream<String> balancesInEuros(Evening evening) {
        List<SaleResult> sales =
                SingleAuctions.inCurrency("€", Map.of(), evening.sales(), evening.entries(), List.of());
        return Ledger.of(sales, evening.entries()).bills().stream().map(bill -> bill.format(bill.balanceCents()));
    }
}
