package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

class MergedBillsTest {
    private final Evening evening = new Evening()
            .sale("live", "€", 0)
            .sell("live", "1", 5, "Ben", 20_00)
            .sell("live", "2", 4, "Zoe", 10_00);

    private Evening merge(String from, String into) {
        return evening.record(evening.changes().merge(evening.guest(from), evening.guest(into)));
    }

    @Test
    void shouldPutPurchasesAndPaymentsOnOneBillUntilTheEntryIsReversed() {
        evening.record(evening.changes().pay(evening.guest("5"), PaymentMethod.CASH, 5_00, null));

        assertThat(merge("5", "4").balances()).containsExactly("Zoe & Ben (4, 5) €25.00");
        assertThat(evening.guest("5")).isEqualTo(evening.guest("4")).isEqualTo(evening.guest("ben"));
        assertThat(evening.guest("5").allNames()).isEqualTo("Zoe & Ben");

        evening.record(evening.changes().reverse(2));
        assertThat(evening.balances()).containsExactly("Ben (5) €15.00", "Zoe (4) €10.00");
    }

    @Test
    void shouldBillLaterPurchasesOfBothPaddlesInOtherSales() {
        merge("5", "4").sale("silent", "€", 0).sell("silent", "1", 5, "", 1_00).sell("silent", "2", 4, "", 2_00);

        assertThat(evening.balances()).containsExactly("Zoe & Ben (4, 5) €33.00");
    }

    @Test
    void shouldTellASaleOfMergedPaddlesOnlyIfTheSameGuestsHoldThem() {
        evening.sell("live", "3", 6, "Ada", 1_00);
        merge("5", "4");
        merge("6", "5");

        assertThat(partnersInAnotherSale("")).containsOnlyKeys(4, 5, 6);
        assertThat(partnersInAnotherSale("ben")).containsOnlyKeys(4, 5, 6);
        assertThat(partnersInAnotherSale("Carl")).isEqualTo(Map.of(4, 4, 6, 4));
    }

    @Test
    void shouldTellAnotherSaleOfAMergedGuestWhoseNameAClerkHasRespelt() {
        evening.bidders("live", Bidder.inTheRoom("live", 5, "Ben"))
                .record(new Change.Merge(
                        Bidder.inTheRoom("live", 5, "Bne"), evening.guest("4").reference()));
        assertThat(partnersInAnotherSale("Ben")).isEmpty();

        PaddleNaming.of(evening.ledger(), "live", 5, "Ben").changes().forEach(evening::record);
        assertThat(partnersInAnotherSale("Ben")).containsOnlyKeys(4, 5);
    }

    private Map<Integer, Integer> partnersInAnotherSale(String nameOf5) {
        return SaleAmendments.of("silent", List.of(Bidder.inTheRoom("silent", 5, nameOf5)), evening.entries())
                .bills();
    }

    @Test
    void shouldKeepTheNameOfTheLastTargetAlongAChain() {
        evening.sell(new Bidder("live", new Uid(9), 501, "Ada"), "3", 1_00);

        merge("501", "4");
        assertThat(merge("501", "5").balances()).containsExactly("Ben & Ada & Zoe (4, 5, 501) €31.00");

        evening.record(evening.changes().reverse(2));
        assertThat(evening.balances()).containsExactly("Ben (5) €20.00", "Zoe & Ada (4, 501) €11.00");
    }

    @Test
    void shouldRefuseToMergeABillWithItself() {
        merge("5", "4");

        assertThatThrownBy(() -> merge("4", "5")).hasMessageContaining("already has one bill");
    }

    @Test
    void shouldNameMergedGuestsOneByOne() {
        List<Changes.Listed> list = List.of(new Changes.Listed(4, "Zoe"), new Changes.Listed(5, "Ben"));
        evening.changes().guestList(list).forEach(evening::record);
        merge("5", "4");

        assertThat(evening.changes().guestList(list)).isEmpty();
        evening.record(evening.changes().rename(evening.guest("5"), "The Bergers"));
        assertThat(evening.balances()).containsExactly("The Bergers & Ben (4, 5) €30.00");

        evening.record(evening.changes().reverse(2));
        assertThat(evening.balances()).containsExactly("Ben (5) €20.00", "The Bergers (4) €10.00");
    }

    @Test
    void shouldLeaveTheOtherNameAloneWhenAClerkNamesTheAbsorbedPaddle() {
        evening.bidders("live", Bidder.inTheRoom("live", 5, "Ben"))
                .record(evening.changes().name(4, "Zoe"));
        merge("5", "4");

        assertThat(PaddleNaming.of(evening.ledger(), "live", 5, "Ben").changes())
                .isEmpty();
    }

    @Test
    void shouldRenameOnlyTheTargetEvenIfItHasTheHigherPaddle() {
        merge("4", "5").record(evening.changes().rename(evening.guest("4"), "The Bergers"));

        evening.record(evening.changes().reverse(1));
        assertThat(evening.balances()).containsExactly("The Bergers (5) €20.00", "Zoe (4) €10.00");
        assertThat(evening.ledger().guests()).hasSize(2);
    }

    @Test
    void shouldKeepACorrectionWithItsPaddleAndNameTheJointEntriesWhenTheMergeIsReversed() {
        evening.sell("live", "3", 9, "Ada", 7_00);
        merge("5", "4").record(evening.changes().correct("live", "3", 5, null, null));
        assertThat(evening.ledger().reversalAdvice(1)).isEmpty();
        evening.record(evening.changes().pay(evening.guest("5"), PaymentMethod.CASH));

        assertThat(evening.ledger().reversalAdvice(1).orElseThrow()).contains("(3)");
        evening.record(evening.changes().reverse(1));
        assertThat(evening.balances()).containsExactly("Ben (5) €27.00", "Zoe (4) -€27.00");
    }

    @Test
    void shouldRefuseASecondDesksPaymentForTheOtherPaddle() {
        Change slow = evening.changes().pay(evening.guest("5"), PaymentMethod.CASH);
        merge("5", "4").record(evening.changes().pay(evening.guest("4"), PaymentMethod.CARD));

        assertThat(EntryRules.complaint(evening.ledger().entries(), slow, ""))
                .hasValueSatisfying(text -> assertThat(text).contains("another desk"));
    }

    @Test
    void shouldFindNamesakesUntilTheyAreMerged() {
        evening.sell(new Bidder("live", new Uid(9), 501, "zoe"), "3", 1_00);

        assertThat(evening.ledger().namesakes(evening.guest("4"))).containsExactly(evening.guest("501"));
        assertThat(merge("501", "4").ledger().namesakes(evening.guest("4"))).isEmpty();
    }
}
