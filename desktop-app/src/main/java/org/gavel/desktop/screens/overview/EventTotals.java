package org.gavel.desktop.screens.overview;

import java.util.List;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Ledger;

/**
 * The figures of the Totals card. Amounts in different currencies are listed, not added.
 *
 * @param raised what all bills come to, with premiums and extra charges, whether they are paid or not
 * @param leading the high bids on open lots, which are on no bill yet
 */
record EventTotals(String raised, String leading, String extras, String guests) {
    static final EventTotals UNKNOWN = new EventTotals("–", "–", "–", "–");

    static EventTotals of(Ledger ledger, List<SaleSummary> sales, String currency) {
        List<Amount> leading = Amount.totals(sales.stream()
                .filter(sale -> !ledger.isExcluded(sale.id()))
                .flatMap(sale -> sale.details().stream())
                .flatMap(sale -> sale.lots().stream()
                        .filter(lot -> lot.isOpen() && lot.bids() > 0)
                        .map(lot -> new Amount(lot.priceCents(), sale.currency()))));
        List<Bill> bills = ledger.bills();
        return new EventTotals(
                text(Ledger.totals(bills, Bill::totalCents), currency),
                text(leading, currency),
                text(Ledger.totals(bills, Bill::extraCents), currency),
                Integer.toString(ledger.guests().size()));
    }

    private static String text(List<Amount> amounts, String currency) {
        List<Amount> nonZero =
                amounts.stream().filter(amount -> amount.cents() != 0).toList();
        return nonZero.isEmpty() ? LedgerModel.money(0, currency) : LedgerModel.list(nonZero);
    }
}
