package org.gavel.protocol.ledger;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A lab has no currency of its own. If the items that it has sold name only one, all amounts without a currency are
 * billed in that one. Once somebody has paid for them in it, that stays so, whatever currency comes later.
 */
public record LabCurrency(List<SaleResult> sales, List<LedgerEntry> entries) {
    /**
     * Returns the sales and entries from which the bills are computed.
     *
     * @param eventCurrency is empty in a lab
     * @param recorded the currencies that single auctions were given at their start, by ID
     */
    public static LabCurrency applyTo(
            String eventCurrency,
            Map<String, String> recorded,
            List<SaleResult> sales,
            List<LedgerEntry> entries,
            List<CheckedIn> guests) {
        List<SaleResult> named = sales.stream()
                .filter(one -> !one.currency().isEmpty() && (!one.single() || isSold(one)))
                .toList();
        String first = named.stream()
                .filter(one -> recorded.containsKey(one.saleId()))
                .map(SaleResult::currency)
                .findFirst()
                .orElse("");
        if (first.isEmpty() || sales.stream().noneMatch(one -> one.currency().isEmpty())) {
            return new LabCurrency(sales, entries);
        }
        boolean isOnly = eventCurrency.isEmpty()
                && named.stream()
                        .allMatch(one -> Amount.currencyKey(one.currency()).equals(Amount.currencyKey(first)));
        return isOnly || hasBeenPaidIn(first, Ledger.of(sales, entries, guests))
                ? new LabCurrency(
                        sales.stream()
                                .map(one -> one.currency().isEmpty() ? SingleAuctions.withCurrency(one, first) : one)
                                .toList(),
                        entries.stream().map(entry -> in(first, entry)).toList())
                : new LabCurrency(sales, entries);
    }

    private static boolean isSold(SaleResult auction) {
        return auction.lots().stream().anyMatch(lot -> lot.state() == SaleResult.State.SOLD);
    }

    private static boolean hasBeenPaidIn(String currency, Ledger apart) {
        return apart.bills().stream()
                .anyMatch(bill -> bill.currency().isEmpty()
                        && bill.balanceCents() > 0
                        && SingleAuctions.surplusCents(apart, bill.guest(), currency) > 0);
    }

    private static LedgerEntry in(String currency, LedgerEntry entry) {
        if (GuestAccount.amounts(entry.change()).stream()
                .noneMatch(amount -> amount.currency().isEmpty())) {
            return entry;
        }
        UnaryOperator<Amount> named =
                amount -> amount.currency().isEmpty() ? new Amount(amount.cents(), currency) : amount;
        Change change = entry.change();
        if (change instanceof Change.Charge it) {
            change = new Change.Charge(it.guest(), it.title(), named.apply(it.amount()));
        } else if (change instanceof Change.Payment it) {
            change = new Change.Payment(
                    it.guest(), it.method(), it.amounts().stream().map(named).toList(), it.seen());
        }
        return new LedgerEntry(entry.number(), entry.by(), entry.byName(), entry.atMs(), entry.reason(), change);
    }
}
