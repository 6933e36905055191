package org.gavel.node.verification.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.SaleResult;
import org.junit.jupiter.api.Test;

/** Compares the ledger with its model at events where few paddles are shared by many names, which a run rarely has. */
class ReferenceLedgerTest {
    private static final List<String> NAMES = List.of("", "", "Anna", "ANNA", "Bob", "Cleo");

    @Test
    void shouldAgreeOnWhoIsOneGuestAndLoseNoMoneyByRenaming() {
        for (int seed = 1; seed <= 200; seed++) {
            Random random = new Random(seed);
            List<SaleResult> sales = IntStream.range(0, 4)
                    .mapToObj(i -> sale("sale-" + i, random))
                    .toList();
            List<LedgerEntry> entries = new ArrayList<>();
            Ledger ledger = Ledger.of(sales, entries);
            long dueCents = Ledger.totals(ledger.bills(), bill -> bill.balanceCents())
                    .get(0)
                    .cents();
            for (int number = 1; number <= 8; number++) {
                Guest guest = ledger.guests().get(random.nextInt(ledger.guests().size()));
                boolean pays = random.nextBoolean();
                long balanceCents = ledger.bills(guest).stream()
                        .mapToLong(bill -> bill.balanceCents())
                        .sum();
                long cents = balanceCents < 0 ? Math.min(1_00, -balanceCents) : 1_00;
                Change change = pays
                        ? ledger.changes().pay(guest, PaymentMethod.CASH, cents, null)
                        : ledger.changes().rename(guest, NAMES.get(2 + random.nextInt(4)));
                dueCents -= !pays ? 0 : balanceCents < 0 ? -cents : cents;
                entries.add(new LedgerEntry(number, new Uid(1), "", 0, "", change));
                ledger = Ledger.of(sales, entries);
                List<ReferenceLedger.Account> bills =
                        ledger.bills().stream().map(LedgerCheck::account).toList();
                assertThat(bills)
                        .as("seed %d", seed)
                        .containsExactlyInAnyOrderElementsOf(ReferenceLedger.bills(sales, entries, List.of()));
                assertThat(bills.stream()
                                .mapToLong(ReferenceLedger.Account::balanceCents)
                                .sum())
                        .isEqualTo(dueCents);
            }
        }
    }

    private static SaleResult sale(String saleId, Random random) {
        List<SaleResult.Lot> lots = new ArrayList<>();
        for (int paddle = 1; paddle <= 3; paddle++) {
            Bidder buyer = random.nextInt(6) == 0
                    ? new Bidder(saleId, new Uid(1 + random.nextInt(2)), paddle, "Dora")
                    : Bidder.inTheRoom(saleId, paddle, NAMES.get(random.nextInt(NAMES.size())));
            lots.add(SaleResult.Lot.sold(
                    "" + paddle, "Lot", "", new SaleResult.Bid(buyer, random.nextInt(99_00)), null, 1));
        }
        return new SaleResult(saleId, saleId, "EUR", 125, false, true, List.of(), lots, false);
    }
}
