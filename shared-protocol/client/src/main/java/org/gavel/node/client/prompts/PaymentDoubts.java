package org.gavel.node.client.prompts;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.AmountNotation;

/** Finds the doubts about what is recorded at the checkout. */
final class PaymentDoubts {
    private PaymentDoubts() {}

    /** Returns a doubt for each amount that exceeds what is due, or that is booked as a refund. */
    static List<Doubt> about(Ledger ledger, Change.Payment payment, AmountNotation notation) {
        Guest guest = ledger.guest(payment.guest()).orElseThrow();
        return payment.amounts().stream()
                .flatMap(amount -> about(
                        guest,
                        balanceCents(ledger, guest, amount.currency()),
                        amount.cents(),
                        cents -> notation.billed(cents, amount.currency()))
                        .stream())
                .toList();
    }

    /** Returns a doubt for each bill that is still open when the guest takes the lots. */
    static List<Doubt> about(Ledger ledger, Change.Collection collection, AmountNotation notation) {
        return ledger.guest(collection.guest()).map(ledger::bills).orElse(List.of()).stream()
                .filter(bill -> !bill.isPaid())
                .map(bill -> new Doubt(
                        DoubtKind.UNPAID_COLLECTION,
                        bill.guest().label() + " still owes " + notation.billed(bill.balanceCents(), bill.currency())
                                + "."))
                .toList();
    }

    /** An extra zero is likelier than a gift. */
    private static Optional<Doubt> about(Guest guest, long balanceCents, long cents, LongFunction<String> money) {
        if (cents < 0) {
            return Optional.of(new Doubt(
                    DoubtKind.REFUND,
                    guest.label() + " has paid " + money.apply(-balanceCents) + " too much, so " + money.apply(-cents)
                            + " is booked as a refund to the guest."
                            + " If an earlier payment was mistyped, undo that payment instead."));
        }
        if (balanceCents < 0 || cents <= balanceCents) {
            return Optional.empty();
        }
        return Optional.of(new Doubt(
                DoubtKind.OVERPAYMENT,
                guest.label() + " owes " + (balanceCents == 0 ? "nothing" : money.apply(balanceCents)) + ", so "
                        + money.apply(cents) + " is "
                        + (balanceCents == 0 ? "" : money.apply(cents - balanceCents) + " ") + "too much."));
    }

    private static long balanceCents(Ledger ledger, Guest guest, String currency) {
        return ledger.bills(guest).stream()
                .filter(bill -> Amount.currencyKey(bill.currency()).equals(Amount.currencyKey(currency)))
                .mapToLong(Bill::balanceCents)
                .sum();
    }
}
