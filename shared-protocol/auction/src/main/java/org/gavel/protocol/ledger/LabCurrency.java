package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.List;

/**
 * A lab has no currency of its own. While the items that it has sold name only one, the amounts without a currency are
 * billed in that one too. The stored entries keep them apart, so a second currency only splits the bills again, and
 * whatever was paid stays paid.
 *
 * @param currency that one currency, or an empty string if the bills are not joined
 */
public record LabCurrency(
        String currency, List<SaleResult> storedSales, List<LedgerEntry> storedEntries, List<CheckedIn> guests) {

    /** @param eventCurrency is empty in a lab */
    public static LabCurrency of(
            String eventCurrency, List<SaleResult> sales, List<LedgerEntry> entries, List<CheckedIn> guests) {
        List<SaleResult> named = sales.stream()
                .filter(one -> !one.currency().isEmpty() && (!one.single() || isSold(one)))
                .toList();
        String first = named.stream()
                .filter(SaleResult::single)
                .map(SaleResult::currency)
                .findFirst()
                .orElse("");
        boolean isJoined = eventCurrency.isEmpty() && named.stream().allMatch(one -> isSame(one.currency(), first));
        return new LabCurrency(isJoined ? first : "", sales, entries, guests);
    }

    private static boolean isSold(SaleResult auction) {
        return auction.lots().stream().anyMatch(lot -> lot.state() == SaleResult.State.SOLD);
    }

    private static boolean isSame(String one, String other) {
        return Amount.currencyKey(one).equals(Amount.currencyKey(other));
    }

    /** Returns the sales as they are billed. */
    public List<SaleResult> sales() {
        return currency.isEmpty()
                ? storedSales
                : storedSales.stream()
                        .map(one -> one.currency().isEmpty() ? SingleAuctions.withCurrency(one, currency) : one)
                        .toList();
    }

    /** Returns the entries as they are billed. */
    public List<LedgerEntry> entries() {
        return currency.isEmpty()
                ? storedEntries
                : storedEntries.stream().map(this::joined).toList();
    }

    private LedgerEntry joined(LedgerEntry entry) {
        Change change = entry.change();
        if (GuestAccount.amounts(change).stream()
                .noneMatch(amount -> amount.currency().isEmpty())) {
            return entry;
        }
        if (change instanceof Change.Charge it) {
            change = new Change.Charge(it.guest(), it.title(), joined(it.amount()), true);
        } else if (change instanceof Change.Payment it) {
            change = new Change.Payment(
                    it.guest(), it.method(), Amount.totals(it.amounts().stream().map(this::joined)), it.seen());
        }
        return new LedgerEntry(entry.number(), entry.by(), entry.byName(), entry.atMs(), entry.reason(), change);
    }

    private Amount joined(Amount amount) {
        return amount.currency().isEmpty() ? new Amount(amount.cents(), currency) : amount;
    }

    /** Returns a change as it is stored. A payment goes first to what is due without a currency. */
    public Change toStore(Change change) {
        if (currency.isEmpty() || !(change instanceof Change.Payment payment)) {
            return change;
        }
        Ledger apart = Ledger.of(storedSales, storedEntries, guests);
        List<Bill> bills = apart.guest(payment.guest()).map(apart::bills).orElse(List.of());
        long plainCents = Amount.sum(bills, bill -> bill.currency().isEmpty() ? bill.balanceCents() : 0);
        long namedCents = Amount.sum(bills, bill -> isSame(bill.currency(), currency) ? bill.balanceCents() : 0);
        List<Amount> amounts = new ArrayList<>();
        for (Amount amount : payment.amounts()) {
            long cents = amount.cents();
            long part = !isSame(amount.currency(), currency)
                    ? 0
                    : cents == plainCents + namedCents
                            ? plainCents
                            : cents > 0
                                    ? Math.max(0, Math.min(cents, plainCents))
                                    : Math.min(0, Math.max(cents, plainCents));
            if (part != 0) {
                amounts.add(new Amount(part, ""));
            }
            if (part == 0 || part != cents) {
                amounts.add(new Amount(cents - part, amount.currency()));
            }
        }
        return new Change.Payment(payment.guest(), payment.method(), amounts, payment.seen());
    }
}
