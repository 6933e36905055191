package org.gavel.protocol.ledger;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Gives single auctions, whose items name no currency, that of the event. A guest then has one bill for everything. */
public final class SingleAuctions {
    private SingleAuctions() {}

    /**
     * Returns the sales with this currency for the single auctions. Versions before 0.7 billed those without a
     * currency. One that was paid for in that way stays as it is, or its buyer would be asked to pay again.
     */
    public static List<SaleResult> inCurrency(
            String currency, List<SaleResult> sales, List<LedgerEntry> entries, List<CheckedIn> guests) {
        Set<String> singles = sales.stream()
                .filter(SaleResult::single)
                .map(SaleResult::saleId)
                .collect(Collectors.toSet());
        if (currency.isEmpty() || singles.isEmpty()) {
            return sales;
        }
        Set<String> paid = hasAmountWithoutCurrency(entries)
                ? paidWithoutCurrency(Ledger.of(sales, entries, guests), singles, currency)
                : Set.of();
        return sales.stream()
                .map(one -> one.single() && !paid.contains(one.saleId()) ? withCurrency(one, currency) : one)
                .toList();
    }

    private static boolean hasAmountWithoutCurrency(List<LedgerEntry> entries) {
        return entries.stream()
                .flatMap(entry -> GuestAccount.amounts(entry.change()).stream())
                .anyMatch(amount -> amount.currency().isEmpty());
    }

    /** Finds the single auctions that explain what guests have paid without a currency. */
    private static Set<String> paidWithoutCurrency(Ledger ledger, Set<String> singles, String currency) {
        Set<String> paid = new HashSet<>();
        for (Bill bill : ledger.bills()) {
            List<ResultRow> rows = bill.purchases().stream()
                    .filter(row -> singles.contains(row.saleId()))
                    .toList();
            long leftCents = Math.min(bill.paidCents(), Amount.sum(rows, ResultRow::totalCents) - bill.balanceCents());
            for (ResultRow row : likeliestFirst(rows, leftCents)) {
                // A smaller rest is a part payment, unless the guest has paid for the row in the event's currency.
                if (leftCents > 0
                        && (leftCents >= row.totalCents()
                                || surplusCents(ledger, bill.guest(), currency) < row.totalCents())) {
                    paid.add(row.saleId());
                    leftCents -= row.totalCents();
                }
            }
        }
        return paid;
    }

    /**
     * Keeps the oldest rows first if they add up to the payment. Otherwise a row that equals it comes first, and those
     * that exceed it come last.
     */
    private static List<ResultRow> likeliestFirst(List<ResultRow> rows, long paidCents) {
        if (IntStream.rangeClosed(1, rows.size())
                .anyMatch(count -> Amount.sum(rows.subList(0, count), ResultRow::totalCents) == paidCents)) {
            return rows;
        }
        return rows.stream()
                .sorted(Comparator.comparing((ResultRow row) -> row.totalCents() != paidCents)
                        .thenComparing(row -> row.totalCents() > paidCents))
                .toList();
    }

    private static long surplusCents(Ledger ledger, Guest guest, String currency) {
        return ledger.bills().stream()
                .filter(bill -> bill.guest().equals(guest))
                .filter(bill -> Amount.currencyKey(bill.currency()).equals(Amount.currencyKey(currency)))
                .mapToLong(SingleAuctions::surplusCents)
                .sum();
    }

    /** Returns what was paid beyond the purchases and the charges that came before the last payment. */
    private static long surplusCents(Bill bill) {
        int last = bill.payments().stream().mapToInt(Bill.Paid::entry).max().orElse(0);
        return Amount.sum(bill.extras(), extra -> extra.entry() > last ? extra.cents() : 0) - bill.balanceCents();
    }

    private static SaleResult withCurrency(SaleResult one, String currency) {
        return new SaleResult(
                one.saleId(),
                one.title(),
                currency,
                one.premiumPermille(),
                true,
                one.finished(),
                one.bidders(),
                one.lots());
    }
}
