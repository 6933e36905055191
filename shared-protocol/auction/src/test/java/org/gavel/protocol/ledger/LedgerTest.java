package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gavel.protocol.ledger.PaymentMethod.CASH;

import java.util.List;
import java.util.stream.IntStream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.LedgerException.Kind;
import org.gavel.protocol.ledger.SaleResult.State;
import org.gavel.protocol.money.TypedAmount;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the bills after each mistake that an evening can bring. */
class LedgerTest {
    private final Evening evening =
            new Evening().sale("live", "€", 100).sale("silent", "EUR", 0).sell("live", "1", 13, "Anna", 100_00);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            13 | Anna | Anna (13) €130.00
            13 | ANNA | Anna (13) €130.00
            13 | ''   | Anna (13) €130.00
            13 | Bob  | Anna (13) €110.00; Bob (13) €20.00
            14 | Anna | Anna (13) €110.00; Anna (14) €20.00
            14 | ''   | Anna (13) €110.00; paddle 14 €20.00
            """)
    void shouldFindTheSameGuestInASecondSale(int paddle, String name, String bills) {
        evening.sell("silent", "1", paddle, name, 20_00);
        assertThat(String.join("; ", evening.balances())).isEqualTo(bills);
    }

    @ParameterizedTest
    @CsvSource({"14,,paddle 14 €110.00", ",5000,Anna (13) €55.00", "14,5000,paddle 14 €55.00"})
    void shouldCorrectALotAndKeepItsHammer(Integer paddle, Long cents, String bill) {
        evening.finish("live").record(evening.changes().correct("live", "1", paddle, null, cents));
        assertThat(evening.balances()).containsExactly(bill);
        ResultRow row = evening.ledger().row("live", "1");
        assertThat(row.isCorrected()).isTrue();
        assertThat(row.hammerBuyer().name()).isEqualTo("Anna");
        assertThat(row.hammer().priceCents()).isEqualTo(100_00);
    }

    @Test
    void shouldKeepTheNameThatACorrectionGaveWhenThePaddleBidsLater() {
        evening.record(evening.changes().correct("live", "1", 14, "Bob", null)).sell("live", "2", 14, "", 10_00);
        assertThat(evening.balances()).containsExactly("Bob (14) €121.00");
    }

    @Test
    void shouldRefuseToGuessBetweenTwoHoldersOfAPaddle() {
        evening.sell("silent", "1", 13, "Bob", 20_00).sale("late", "€", 0).sell("late", "1", 13, "", 5_00);
        assertThat(evening.balances()).containsExactly("Anna (13) €110.00", "Bob (13) €20.00", "paddle 13 €5.00");
        assertThat(evening.ledger().warnings()).singleElement().asString().contains("Paddle 13", "Anna", "Bob");
        assertRefused(() -> evening.guest("13"), Kind.AMBIGUOUS_GUEST);
        assertRefused(() -> evening.changes().name(13, "Cleo"), Kind.AMBIGUOUS_GUEST);
        assertRefused(() -> evening.changes().correct("late", "1", 13, null, null), Kind.AMBIGUOUS_GUEST);
        assertThat(evening.guest("13 bob").name()).isEqualTo("Bob");
        assertThat(evening.ledger().guest(13, "paddle 13").name()).isEmpty();
    }

    @Test
    void shouldJoinTwoSpellingsWithTheirPaymentsAndCharges() {
        evening.sell("silent", "1", 13, "Ana", 20_00);
        evening.record(evening.changes().charge(evening.guest("13 Ana"), "Raffle", 5_00, "€"));
        evening.record(evening.changes().pay(evening.guest("13 Ana"), CASH));
        evening.record(evening.changes().rename(evening.guest("13 Ana"), "Anna"));
        assertThat(evening.balances()).containsExactly("Anna (13) €110.00");
        assertThat(evening.ledger().bills().get(0).paidCents()).isEqualTo(25_00);
        assertThat(evening.ledger().warnings()).isEmpty();
        evening.record(evening.changes().reverse(3));
        assertThat(evening.balances()).containsExactly("Ana (13) €0.00", "Anna (13) €110.00");
    }

    @Test
    void shouldKeepAPaymentWhenTheClerkRenamesThePaddleInTheSale() {
        evening.record(evening.changes().pay(evening.guest("13"), CASH));
        evening.bidders("live", Bidder.inTheRoom("live", 13, "Hanna"));
        assertThat(evening.balances()).containsExactly("Hanna (13) €0.00");
    }

    @Test
    void shouldKeepAGuestWhomTheFinishedSaleHasForgotten() {
        evening.bidders("silent", Bidder.inTheRoom("silent", 20, "Dora"));
        evening.record(evening.changes().charge(evening.guest("20"), "Dinner", 30_00, "€"))
                .finish("silent");
        assertThat(evening.balances()).contains("Dora (20) €30.00");
    }

    @Test
    void shouldBillAClientOnceUnderTwoPaddlesAndInSingleAuctions() {
        Uid cleo = new Uid(0xc1e0);
        Evening event = new Evening().sale("a", "", 0).sale("b", "", 0);
        event.sell(new Bidder("a", cleo, 501, "Cleo"), "1", 1_00).sell(new Bidder("b", cleo, 502, "Cleo"), "1", 2_00);
        event.single("lamp", cleo, "Cleo", 40_00);
        assertThat(event.balances()).containsExactly("Cleo (501, 502) 43.00");
        assertThat(event.guest("502").id()).isEqualTo(cleo.toString());
        assertThat(event.ledger().withSinglePremium(100).bills().get(0).totalCents())
                .isEqualTo(47_00);
    }

    @Test
    void shouldKeepWinnersOfSingleAuctionsWithOneNameApart() {
        Evening event = new Evening().single("lamp", new Uid(1L << 60), "Sam", 1_00);
        event.single("vase", new Uid(2L << 60), "Sam", 2_00);
        assertRefused(() -> event.guest("Sam"), Kind.AMBIGUOUS_GUEST);
        event.record(
                event.changes().pay(event.guest(event.ledger().guests().get(0).label()), CASH));
        assertThat(event.ledger().unpaid()).extracting(Bill::totalCents).containsExactly(2_00L);
    }

    @Test
    void shouldBillALotOnceThatIsVoidedAndSoldAgainForTheSamePrice() {
        evening.record(evening.changes().voidSale("live", "1"));
        assertThat(evening.balances()).isEmpty();
        assertRefused(() -> evening.changes().correct("live", "1", null, null, 5_00L), Kind.NOT_SOLD);
        evening.sell("live", "1", 13, "Anna", 100_00);
        assertThat(evening.balances()).containsExactly("Anna (13) €110.00");
    }

    @Test
    void shouldSellAVoidedLotToTheRunnerUpAtTheirBid() {
        assertRefused(() -> evening.changes().sellToRunnerUp("live", "1"), Kind.UNKNOWN_GUEST);
        evening.lot(
                "live",
                SaleResult.Lot.sold(
                        "1",
                        "Bicycle",
                        "",
                        new SaleResult.Bid(Bidder.inTheRoom("live", 13, "Anna"), 100_00),
                        new SaleResult.Bid(Bidder.inTheRoom("live", 14, "Bob"), 90_00),
                        9));
        evening.record(evening.changes().voidSale("live", "1"))
                .record(evening.changes().sellToRunnerUp("live", "1"));
        assertThat(evening.balances()).containsExactly("Bob (14) €99.00");
    }

    @Test
    void shouldShowARemainderOrARefundAfterACorrection() {
        evening.record(evening.changes().pay(evening.guest("13"), CASH));
        assertRefused(() -> evening.changes().pay(evening.guest("13"), CASH), Kind.NOTHING_TO_DO);
        evening.record(evening.changes().correct("live", "1", null, null, 110_00L));
        assertThat(evening.ledger().unpaid()).extracting(Bill::balanceCents).containsExactly(11_00L);
        evening.record(evening.changes().voidSale("live", "1"));
        assertThat(evening.ledger().warnings()).containsExactly("A refund of €110.00 is due to Anna (13).");
        evening.record(evening.changes().pay(evening.guest("13"), CASH));
        assertThat(cashTaken()).containsExactly(new Amount(0, "€"));
    }

    @Test
    void shouldAcceptOnlyOneOfTwoDesksPayments() {
        evening.sell("live", "2", 14, "Bob", 1_00);
        Change second = evening.changes().pay(evening.guest("13"), PaymentMethod.CARD);
        Change other = evening.changes().pay(evening.guest("14"), CASH);
        evening.record(evening.changes().name(13, "Hanna"))
                .record(evening.changes().pay(evening.guest("13"), CASH));
        assertThat(EntryRules.complaint(evening.ledger().entries(), second, ""))
                .get()
                .asString()
                .contains("entry 2");
        evening.record(other).record(evening.changes().reverse(2)).record(second);
        assertThat(evening.ledger().unpaid()).isEmpty();
    }

    @Test
    void shouldNotRefundLotsOfASaleThatCannotBeRead() {
        evening.record(evening.changes().pay(evening.guest("13"), CASH));
        Ledger partial = Ledger.of(List.of(), evening.ledger().entries())
                .withGaps(List.of(Gap.ofSale("live", "live cannot be reached.")))
                .withSinglePremium(100);
        assertThat(partial.warnings()).containsExactly("live cannot be reached.");
        assertRefused(() -> partial.changes().pay(partial.guest("13"), CASH), Kind.INVALID);
        assertRefused(() -> partial.changes().pay(partial.guest("13"), CASH, 1_00, null), Kind.INVALID);
    }

    @Test
    void shouldNeverAddEurosAndYen() {
        evening.sale("tokyo", "¥", 100).sell("tokyo", "1", 13, "", 1005_00);
        assertThat(evening.balances()).containsExactly("Anna (13) €110.00", "Anna (13) ¥1106");
        Bidder anna = evening.guest("13").reference();
        assertRefused(() -> evening.changes().currencyOf(anna, new TypedAmount(1_00, "")), Kind.INVALID);
        assertThat(evening.changes().currencyOf(anna, new TypedAmount(1_00, "yen")))
                .isEqualTo("¥");
        evening.record(evening.changes().pay(evening.guest("13"), CASH));
        assertThat(cashTaken()).containsExactly(new Amount(110_00, "€"), new Amount(1106_00, "¥"));
    }

    @Test
    void shouldLeaveARehearsalOutAndTakeItBackIn() {
        evening.sell("silent", "1", 13, "Test", 20_00).record(evening.changes().exclude("silent", true));
        assertThat(evening.balances()).containsExactly("Anna (13) €110.00");
        assertThat(evening.ledger().warnings()).isEmpty();
        assertThat(evening.ledger().rows("silent")).hasSize(1);
        evening.record(evening.changes().exclude("silent", false));
        assertThat(evening.balances()).hasSize(2);
    }

    @Test
    void shouldWarnAboutAPaymentFromARehearsal() {
        evening.record(evening.changes().pay(evening.guest("13"), CASH))
                .record(evening.changes().exclude("live", true));
        assertThat(evening.ledger().warnings()).anyMatch(one -> one.startsWith("Entry 1 (Anna (13) paid €110.00"));
    }

    @Test
    void shouldImportALongGuestListOnce() {
        List<Changes.Listed> list = IntStream.rangeClosed(14, 400)
                .mapToObj(paddle -> new Changes.Listed(paddle, "名".repeat(37) + paddle))
                .toList();
        evening.changes().guestList(list).forEach(evening::record);
        evening.sell("silent", "1", 400, "", 1_00);
        assertThat(evening.ledger().row("silent", "1").buyer().name()).endsWith("名400");
        assertThat(evening.changes().guestList(list)).isEmpty();
        assertRefused(
                () -> evening.changes().guestList(List.of(new Changes.Listed(1, "A"), new Changes.Listed(1, "B"))),
                Kind.INVALID);
    }

    @Test
    void shouldNotMarkLaterPurchasesAsCollected() {
        evening.record(evening.changes().collect(evening.guest("13")));
        assertThat(evening.ledger().bills().get(0).isCollected()).isTrue();
        evening.sell("silent", "1", 13, "", 1_00);
        assertThat(evening.ledger().bills().get(0).purchases())
                .extracting(ResultRow::collected)
                .containsExactly(true, false);
    }

    @Test
    void shouldListLotsThatNeverCameUpAndIgnoreTheCaseOfSellers() {
        evening.lot("live", SaleResult.Lot.notSold("2", "Jam", "Bakery", State.WAITING, ""));
        evening.lot("live", SaleResult.Lot.notSold("3", "Pie", "BAKERY", State.UNSOLD, "nobody bid"));
        assertThat(evening.ledger().row("live", "2").status()).isEqualTo(ResultRow.Status.PENDING);
        assertThat(evening.finish("live").ledger().row("live", "2").reason()).isEqualTo("never offered");
        assertThat(evening.ledger().proceeds()).containsExactly(new Proceeds("Bakery", "€", 0, 2, 0));
    }

    @Test
    void shouldSellAPassedLotOnceItsSaleHasEnded() {
        evening.lot("live", SaleResult.Lot.notSold("2", "Jam", "", State.UNSOLD, "the reserve was not reached"));
        assertRefused(() -> evening.changes().correct("live", "2", 14, "Bob", 20_00L), Kind.NOT_SOLD);
        evening.finish("live");
        assertRefused(() -> evening.changes().correct("live", "2", 14, "Bob", null), Kind.NOT_SOLD);

        evening.record(evening.changes().correct("live", "2", 14, "Bob", 20_00L));
        assertThat(evening.balances()).containsExactly("Anna (13) €110.00", "Bob (14) €22.00");

        evening.record(evening.changes().correct("live", "2", null, null, 30_00L));
        assertThat(evening.balances()).containsExactly("Anna (13) €110.00", "Bob (14) €33.00");

        evening.record(evening.changes().voidSale("live", "2"));
        assertThat(evening.balances()).containsExactly("Anna (13) €110.00");
        assertThat(evening.ledger().row("live", "2").reason()).isEqualTo("the reserve was not reached");
    }

    @Test
    void shouldRefuseWhatCannotBeDone() {
        evening.lot("live", SaleResult.Lot.notSold("2", "Jam", "", State.OPEN, ""));
        assertRefused(() -> evening.changes().voidSale("gala", "1"), Kind.UNKNOWN_SALE);
        assertRefused(() -> evening.changes().voidSale("live", "9"), Kind.UNKNOWN_LOT);
        assertRefused(() -> evening.changes().voidSale("live", "2"), Kind.NOT_SOLD);
        assertRefused(() -> evening.guest("99"), Kind.UNKNOWN_GUEST);
        assertRefused(() -> evening.changes().correct("live", "1", 0, null, null), Kind.INVALID);
        assertRefused(() -> evening.changes().correct("live", "1", null, null, null), Kind.INVALID);
        assertRefused(() -> evening.changes().reverse(1), Kind.INVALID);
        assertThat(evening.record(evening.changes().title("Gala")).ledger().title())
                .isEqualTo("Gala");
        assertThat(evening.record(evening.changes().reverse(1)).ledger().title())
                .isEmpty();
        assertRefused(() -> evening.changes().reverse(1), Kind.INVALID);
        assertRefused(() -> evening.changes().reverse(2), Kind.INVALID);
    }

    private static void assertRefused(Runnable action, Kind kind) {
        assertThatThrownBy(action::run).isInstanceOfSatisfying(LedgerException.class, e -> assertThat(e.kind())
                .isEqualTo(kind));
    }

    private List<Amount> cashTaken() {
        return evening.ledger().grandTotals().stream()
                .map(total -> new Amount(total.paidByMethod().get(CASH), total.currency()))
                .toList();
    }
}
