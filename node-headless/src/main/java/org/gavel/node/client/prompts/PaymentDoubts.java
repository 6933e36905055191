package org.gavel.node.client.prompts;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;

/** Finds the reasons to ask before a payment is recorded: it exceeds what is due, or it is booked as a refund. */
public final class PaymentDoubts {
    private PaymentDoubts() {}

    /** Returns a full sentence for each doubt about a payment that was prepared from this ledger. */
    public static List<String> before(Ledger ledger, Change change) {
        if (!(change instanceof Change.Payment payment)) {
            return List.of();
        }
        Guest guest = ledger.guest(payment.guest()).orElseThrow();
        return payment.amounts().stream()
                .flatMap(amount -> about(guest, balanceCents(ledger, guest, amount.currency()), amount).stream())
                .toList();
    }

    /** Returns the question that follows the doubts. */
    public static String question(Change change) {
        return change instanceof Change.Payment payment
                        && payment.amounts().stream().allMatch(amount -> amount.cents() < 0)
                ? "Record the refund?"
                : "Record the payment anyway?";
    }

    /** Returns true if a typed amount is more than a bill leaves to pay. An extra zero is likelier than a gift. */
    public static boolean isTooMuch(long cents, long balanceCents) {
        return balanceCents >= 0 && cents > balanceCents;
    }

    private static Optional<String> about(Guest guest, long balanceCents, Amount amount) {
        String currency = amount.currency();
        if (amount.cents() < 0) {
            return Optional.of(guest.label() + " has paid " + Amount.format(-balanceCents, currency) + " too much, so "
                    + Amount.format(-amount.cents(), currency) + " is booked as a refund to the guest."
                    + " If an earlier payment was mistyped, undo that payment instead.");
        }
        if (!isTooMuch(amount.cents(), balanceCents)) {
            return Optional.empty();
        }
        return Optional.of(guest.label() + " owes "
                + (balanceCents == 0 ? "nothing" : Amount.format(balanceCents, currency)) + ", so " + amount.text()
                + " is " + (balanceCents == 0 ? "" : Amount.format(amount.cents() - balanceCents, currency) + " ")
                + "too much.");
    }

    private static long balanceCents(Ledger ledger, Guest guest, String currency) {
        return ledger.bills(guest).stream()
                .filter(bill -> Amount.currencyKey(bill.currency()).equals(Amount.currencyKey(currency)))
                .mapToLong(Bill::balanceCents)
                .sum();
    }
}
