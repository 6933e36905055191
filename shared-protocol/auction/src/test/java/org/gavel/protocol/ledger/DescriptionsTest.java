package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.AmountNotation;
import org.junit.jupiter.api.Test;

class DescriptionsTest {
    private final SaleResult.Bid bid = new SaleResult.Bid(Bidder.inTheRoom("sale-2", 4, "Zoe"), 10_00);
    private final SaleResult sale = new SaleResult(
            "sale-2",
            "Silent sale",
            "€",
            0,
            false,
            true,
            List.of(),
            List.of(SaleResult.Lot.sold("7", "Bicycle", "", bid, null, 1)),
            false);
    private final Ledger ledger = Ledger.of(List.of(sale), List.of());

    @Test
    void shouldNameALotByItsAddressOrByItsTitle() {
        Change voiding = ledger.changes().voidSale("sale-2", "7");

        assertThat(ledger.describe(voiding)).isEqualTo("voided sale-2/7 (hammer price €10.00)");
        assertThat(ledger.describeWithTitles(voiding, AmountNotation.TERMINAL))
                .isEqualTo("voided lot 7 “Bicycle” (hammer price €10.00)");
    }

    @Test
    void shouldKeepTheTitlesOfACancelledSale() {
        Change voiding = ledger.changes().voidSale("sale-2", "7");
        Change cancellation = ledger.changes().cancel("sale-2");
        Ledger after = Ledger.of(List.of(sale), List.of(new LedgerEntry(1, new Uid(7), "Clerk", 0, "", cancellation)));

        assertThat(after.describe(cancellation)).isEqualTo("cancelled sale-2");
        assertThat(after.describeWithTitles(cancellation, AmountNotation.TERMINAL))
                .isEqualTo("cancelled “Silent sale”");
        assertThat(after.describeWithTitles(voiding, AmountNotation.TERMINAL)).contains("“Bicycle”");
    }

    @Test
    void shouldFallBackOnTheAddressWhileASaleCannotBeRead() {
        Change voiding = ledger.changes().voidSale("sale-2", "7");

        assertThat(Ledger.EMPTY.describeWithTitles(voiding, AmountNotation.TERMINAL))
                .startsWith("voided sale-2/7 ");
    }
}
