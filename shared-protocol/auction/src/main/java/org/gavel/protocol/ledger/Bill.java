package org.gavel.protocol.ledger;

import java.util.List;
import org.gavel.protocol.money.AmountNotation;

/** What one guest bought, was charged and paid in one currency. */
public record Bill(Guest guest, String currency, List<ResultRow> purchases, List<Extra> extras, List<Paid> payments) {
    /** An extra charge, with the number of its entry. */
    public record Extra(int entry, String title, long cents) {}

    /** A payment, or a refund if it is negative, with the number of its entry. */
    public record Paid(int entry, PaymentMethod method, long cents, long atMs) {}

    public Bill {
        purchases = List.copyOf(purchases);
        extras = List.copyOf(extras);
        payments = List.copyOf(payments);
    }

    /** Returns the bill of a guest who has bought nothing. */
    public static Bill empty(Guest guest, String currency) {
        return new Bill(guest, currency, List.of(), List.of(), List.of());
    }

    public long priceCents() {
        return Amount.sum(purchases, ResultRow::priceCents);
    }

    public long premiumCents() {
        return Amount.sum(purchases, ResultRow::premiumCents);
    }

    public long extraCents() {
        return Amount.sum(extras, Extra::cents);
    }

    /** Returns the sum of prices, premiums and extra charges, whatever has been paid. */
    public long totalCents() {
        return Amount.add(Amount.sum(purchases, ResultRow::totalCents), extraCents());
    }

    public long paidCents() {
        return Amount.sum(payments, Paid::cents);
    }

    /** Returns what is left to pay. A negative amount is due as a refund. */
    public long balanceCents() {
        return Amount.add(totalCents(), -paidCents());
    }

    /** Returns true if nothing is left to pay. A refund may still be due. */
    public boolean isPaid() {
        return balanceCents() <= 0;
    }

    /** Returns true if the bill has lots and the guest has taken them all. */
    public boolean isCollected() {
        return !purchases.isEmpty() && purchases.stream().allMatch(ResultRow::collected);
    }

    /** Formats an amount in this bill's currency. */
    public String format(long cents) {
        return Amount.format(cents, currency);
    }

    /** Says what is to be given back, with the amount in this notation. */
    public String refundSentence(AmountNotation notation) {
        return "A refund of " + notation.billed(-balanceCents(), currency) + " is due to " + guest.label() + ".";
    }
}
