package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Paddle 5 is Anna on the guest list, has no name in the first sale, and gets another name in the second. */
class PaddleNamingTest {
    private final Evening evening = new Evening().sale("first", "€", 0).sale("second", "€", 0);

    @BeforeEach
    void listAnna() {
        evening.record(evening.changes().name(5, "Anna")).bidders("first", Bidder.inTheRoom("first", 5, ""));
    }

    private List<String> nameInTheSecondSale(String name) {
        evening.bidders("second", Bidder.inTheRoom("second", 5, name));
        PaddleNaming naming = PaddleNaming.of(evening.ledger(), "second", 5, name);
        naming.changes().forEach(evening::record);
        return naming.notes();
    }

    @Test
    void shouldLeaveEarlierPurchasesWithTheListedGuest() {
        evening.sell("first", "1", 5, "", 20_00);

        assertThat(nameInTheSecondSale("Bert")).singleElement().asString().endsWith("run: guests \"5 Anna\" \"Bert\"");
        assertThat(evening.ledger().guests()).extracting(Guest::label).containsExactly("Anna (5)", "Bert (5)");
        assertThat(evening.balances()).containsExactly("Anna (5) €20.00");
    }

    @Test
    void shouldFixTheSpellingIfThePaddleHasBoughtNothing() {
        nameInTheSecondSale("Hanna");

        assertThat(evening.ledger().guests()).extracting(Guest::label).containsExactly("Hanna (5)");
    }
}
