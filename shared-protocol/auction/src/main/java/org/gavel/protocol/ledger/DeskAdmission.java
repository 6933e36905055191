package org.gavel.protocol.ledger;

import java.util.Locale;
import java.util.Optional;
import org.gavel.protocol.text.Digits;

/** How a further desk is admitted to the checkout once the sale is over: by its desk ID, which is its bidder ID. */
public final class DeskAdmission {
    private DeskAdmission() {}

    /** Returns what to tell somebody who is not a clerk. */
    public static String advice(String deskId) {
        return "ask one of them to admit your desk ID, with 'checkout --admit " + deskId
                + "' or with Event > Admit a desk in the app's checkout";
    }

    /** Returns the sale through which a desk is admitted: a finished one, since that asks nobody to join it first. */
    public static Optional<String> saleIn(Ledger ledger) {
        return ledger.sales().stream()
                .filter(sale -> sale.finished() && !sale.single())
                .map(SaleResult::saleId)
                .findFirst();
    }

    /** Returns the desk ID that was typed, or nothing if the text is not one. */
    public static Optional<String> deskId(String typed) {
        return Optional.of(Digits.field(typed).toLowerCase(Locale.ROOT)).filter(id -> id.matches("[0-9a-f]{16}"));
    }
}
