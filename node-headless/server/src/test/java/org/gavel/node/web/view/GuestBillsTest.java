package org.gavel.node.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.WebDirectories;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;
import org.junit.jupiter.api.Test;

class GuestBillsTest {
    private static final Uid ANNA = new Uid(1);
    private static final Uid BEN = new Uid(2);
    private static final WebDirectory DIRECTORY = WebDirectories.of(
            "",
            List.of(new WebGuest(ANNA, 1, "Anna", false, List.of()), new WebGuest(BEN, 2, "Ben", false, List.of())),
            List.of(),
            List.of());

    private Ledger ledger =
            Ledger.of(List.of(sale("trial", BEN, 2), sale("live", ANNA, 1), sale("silent", BEN, 2)), List.of());
    private GuestBills bills = GuestBills.UNKNOWN.next(ledger, DIRECTORY);

    private static SaleResult sale(String id, Uid buyer, int paddle) {
        SaleResult.Bid bid = new SaleResult.Bid(new Bidder(id, buyer, paddle, "Guest"), 10_00);
        List<SaleResult.Lot> lots = List.of(SaleResult.Lot.sold("1", "Lamp", "", bid, null, 1));
        return new SaleResult(id, id, "€", 0, false, true, List.of(), lots, false);
    }

    /** Records a change, and returns the guests whose accounts are sent again. */
    private List<Uid> record(Function<Changes, Change> change) {
        List<LedgerEntry> entries = new ArrayList<>(ledger.entries());
        entries.add(new LedgerEntry(entries.size() + 1, new Uid(7), "", 0, "", change.apply(ledger.changes())));
        ledger = ledger.updated(ledger.sales(), entries, List.of());
        GuestBills before = bills;
        bills = before.next(ledger, DIRECTORY);
        return bills.changedSince(before);
    }

    @Test
    void shouldTellTheBuyerOfANewPicture() {
        LotPicture picture = new LotPicture("live", "1", "ab".repeat(16));
        WebDirectory pictured = WebDirectories.of("", DIRECTORY.guests(), List.of(picture), List.of());

        assertThat(bills.next(ledger, pictured).changedSince(bills)).containsExactly(ANNA);
    }

    @Test
    void shouldTellExactlyTheGuestsWhoseAccountsChange() {
        assertThat(bills.changedSince(GuestBills.UNKNOWN)).containsExactly(ANNA, BEN);
        assertThat(record(changes -> changes.exclude("trial", true))).containsExactly(BEN);
        assertThat(record(changes -> changes.pay(ledger.guest("1"), PaymentMethod.CASH)))
                .containsExactly(ANNA);
        assertThat(record(changes -> changes.collect(ledger.guest("1")))).isEmpty();
        assertThat(record(changes -> changes.correct("live", "1", 2, null, null)))
                .containsExactlyInAnyOrder(ANNA, BEN);

        assertThat(bills.of(ANNA)).extracting(Account.OwnBill::balanceCents).containsExactly(-10_00L);
        assertThat(bills.of(BEN)).extracting(Account.OwnBill::balanceCents).containsExactly(20_00L);
        assertThat(bills.cancelledOf(ANNA)).containsExactly(new Account.LotId("live", "1"));
        assertThat(bills.cancelledOf(BEN)).containsExactly(new Account.LotId("trial", "1"));
    }
}
