package org.gavel.node.results;

import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;

/** Describes the status of lots and bills in the same words for tables and files. */
public final class ResultWords {
    private ResultWords() {}

    /**
     * Returns {@code sold}, {@code corrected}, {@code voided}, {@code not sold} with its reason, or {@code pending}.
     */
    public static String status(ResultRow row) {
        return switch (row.status()) {
            case SOLD -> row.isCorrected() ? "corrected" : "sold";
            case VOIDED -> "voided";
            case PENDING -> row.isInterrupted() ? "still open: highest known bid" : "pending";
            case UNSOLD, NEVER_OFFERED -> row.reason().isEmpty() ? "not sold" : "not sold: " + row.reason();
        };
    }

    /** Returns the buyer, or the high bidder of a lot that was interrupted, or null. */
    public static String bidder(ResultRow row) {
        return row.isSold()
                ? row.buyer().label()
                : row.isInterrupted() ? row.runnerUp().label() : null;
    }

    /** Returns the price that goes with {@link #bidder}, or null. */
    public static Amount price(ResultRow row) {
        return bidder(row) == null
                ? null
                : new Amount(row.isSold() ? row.priceCents() : row.runnerUpCents(), row.currency());
    }

    /** Says whether the bill is paid, and what is left to pay or to refund after a payment. */
    public static String status(Ledger ledger, Bill bill) {
        long balanceCents = bill.balanceCents();
        String money;
        if (ledger.isUnconfirmed(bill)) {
            money = "unconfirmed";
        } else if (balanceCents < 0) {
            money = "refund of " + bill.format(-balanceCents) + " due";
        } else if (bill.payments().isEmpty()) {
            money = balanceCents == 0 ? "nothing to pay" : "unpaid";
        } else {
            money = balanceCents == 0 ? "paid" : bill.format(balanceCents) + " still due";
        }
        return money
                + (bill.isCollected() ? ", collected" : "")
                + (ledger.leads(bill.guest()).isEmpty() ? "" : ", provisional");
    }
}
