package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the ledger treats two spellings of a name, and how it refers to sales. */
class SpellingsTest {
    private final Evening evening = new Evening().sale("first", "€", 0).sale("second", "€", 0);

    @Test
    void shouldKeepTheBillsThatAreStoredUnderTwoSpellings() {
        evening.sell("first", "1", 5, "O'X", 10_00).sell("second", "1", 5, "O’X", 20_00);

        assertThat(evening.balances()).containsExactly("O'X (5) €10.00", "O’X (5) €20.00");
        assertThat(evening.guest("o'x").name()).isEqualTo("O'X");
        assertThat(evening.guest("5 o’x").name()).isEqualTo("O’X");
        Pseudonyms pseudonyms = new Pseudonyms(false);
        assertThat(List.of(pseudonyms.of("O'X"), pseudonyms.of("O’X"))).containsExactly("Guest A", "Guest B");
    }

    @Test
    void shouldKeepOneBillWhenAClerkTypesAnotherSpelling() {
        evening.sell("first", "1", 5, "O’X", 10_00).bidders("second", Bidder.inTheRoom("second", 5, "O'X"));
        PaddleNaming.of(evening.ledger(), "second", 5, "O'X").changes().forEach(evening::record);
        evening.sell("second", "1", 5, "O'X", 20_00);

        assertThat(evening.balances()).containsExactly("O'X (5) €30.00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pat o'example", "٥٠١", "۵۰۱", "५०१", "５０１ Pat O´Example"})
    void shouldFindAGuestAndCountASellerOnce(String typed) {
        evening.sell("first", "0", 501, "Pat O’Example", 10_00);
        for (String seller : List.of("Pat O'Example", "Pat O’Example", "#501")) {
            evening.lot("first", SaleResult.Lot.notSold(seller, "Jam", seller, SaleResult.State.UNSOLD, ""));
        }

        assertThat(evening.guest(typed).paddle()).isEqualTo(501);
        assertThat(evening.ledger().proceeds()).containsExactly(new Proceeds("Pat O'Example", "€", 0, 3, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3"})
    void shouldNameASaleByItsTitleInARefusal(String lot) {
        List<SaleResult.Lot> lots = List.of(
                SaleResult.Lot.notSold("1", "Jam", "", SaleResult.State.OPEN, ""),
                SaleResult.Lot.notSold("2", "Tea", "", SaleResult.State.UNSOLD, ""));
        Ledger ledger = Ledger.of(
                List.of(new SaleResult("fair-1", "Spring", "", 0, false, false, List.of(), lots, false)), List.of());

        assertThatThrownBy(() -> ledger.changes().voidSale("fair-1", lot))
                .hasMessageContaining("'Spring'")
                .hasMessageNotContaining("fair-1");
    }
}
