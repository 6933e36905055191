package org.gavel.protocol.ledger;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Gives single auctions their currencies. At an event that is the event's, so a guest has one bill for everything. */
public final class SingleAuctions {
    private SingleAuctions() {}

    /**
     * Returns the sales with a currency for each single auction.
     *
     * @param currency the event's currency, for the auctions from before version 0.8
     * @param recorded the currencies that later auctions were given at their start, by ID
     */
    public static List<SaleResult> inCurrency(
            String currency,
            Map<String, String> recorded,
            List<SaleResult> sales,
            List<LedgerEntry> entries,
            List<CheckedIn> guests) {
        List<SaleResult> known = sales.stream()
                .map(one -> recorded.containsKey(one.saleId()) ? withCurrency(one, recorded.get(one.saleId())) : one)
                .toList();
        return guess(currency, recorded.keySet(), known, entries, guests);
    }

    /**
     * Versions before 0.7 billed single auctions without a currency. One that was paid for in that way stays as it is,
     * or its buyer would be asked to pay again.
     */
    private static List<SaleResult> guess(
            String currency,
            Set<String> recorded,
            List<SaleResult> sales,
            List<LedgerEntry> entries,
            List<CheckedIn> guests) {
        Set<String> singles = sales.stream()
                .filter(one -> one.single() && !recorded.contains(one.saleId()))
                .map(SaleResult::saleId)
                .collect(Collectors.toSet());
        if (currency.isEmpty() || singles.isEmpty()) {
            return sales;
        }
        Set<String> paid = hasAmountWithoutCurrency(entries)
                ? paidWithoutCurrency(Ledger.of(sales, entries, guests), singles, currency)
                : Set.of();
        return sales.stream()
                .map(one -> singles.contains(one.saleId()) && !paid.contains(one.saleId())
                        ? withCurrency(one, currency)
                        : one)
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

    static SaleResult withCurrency(SaleResult one, String currency) {
        return new SaleResult(
                one.saleId(),
                one.title(),
                currency,
                one.premiumPermille(),
                one.single(),
                one.finished(),
                one.bidders(),
                one.lots(),
                false);
    }
}
