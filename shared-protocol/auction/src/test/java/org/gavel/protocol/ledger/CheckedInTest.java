package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** Tests how the ledger joins guests with phones to the bidders of the sales. */
class CheckedInTest {
    private static final Uid ANNA = new Uid(0xA1);
    private static final Uid PADDLE_13 = Bidder.inTheRoom("", 13, "").id();
    private static final List<CheckedIn> PHONES =
            List.of(new CheckedIn(ANNA, 501, "Anna", false), new CheckedIn(PADDLE_13, 13, "", false));

    private static SaleResult wonBy(Bidder winner) {
        SaleResult.Lot lot = SaleResult.Lot.sold("1", "Vase", "", new SaleResult.Bid(winner, 10_00), null, 0);
        return new SaleResult(winner.saleId(), "Fair", "", 0, false, true, List.of(winner), List.of(lot), false);
    }

    private static Ledger ledger(Bidder... winners) {
        return Ledger.of(List.of(winners).stream().map(CheckedInTest::wonBy).toList(), List.of(), PHONES);
    }

    @Test
    void shouldBillTheClerksBidsForAPhonesPaddleToItsGuest() {
        Ledger ledger = ledger(new Bidder("silent-1", ANNA, 501, "Anna"), Bidder.inTheRoom("live-2", 501, ""));
        assertThat(ledger.billsOf(ANNA)).extracting(Bill::totalCents).containsExactly(20_00L);
    }

    @Test
    void shouldBillPaperAndPhoneBidsOfARoomPaddleTogether() {
        Ledger ledger = ledger(Bidder.inTheRoom("live-1", 13, "Eva"), Bidder.inTheRoom("silent-2", 13, ""));
        assertThat(ledger.billsOf(PADDLE_13)).extracting(Bill::totalCents).containsExactly(20_00L);
    }

    @Test
    void shouldShowNoBillIfACardMayBelongToEitherOfTwoGuests() {
        Ledger ledger = ledger(Bidder.inTheRoom("live-1", 13, "Eva"), Bidder.inTheRoom("live-2", 13, "Ben"));
        assertThat(ledger.guests(13)).hasSize(2);
        assertThat(ledger.billsOf(PADDLE_13)).isEmpty();
    }

    @Test
    void shouldPassANameFromASaleOnToThePhone() {
        Ledger ledger = ledger(Bidder.inTheRoom("live-1", 13, "Eva"));
        List<LedgerEntry> entries = PaddleNaming.of(ledger, "live-1", 13, "Eva").changes().stream()
                .map(change -> new LedgerEntry(1, ANNA, "", 0, "", change))
                .toList();
        assertThat(GivenNames.of(entries)).containsEntry(PADDLE_13, "Eva");
    }
}
