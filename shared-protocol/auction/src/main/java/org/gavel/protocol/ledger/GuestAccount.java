package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One guest's bills, with what they are computed from.
 *
 * @param lots the positions of the rows that the guest has bought, in ascending order
 * @param entries the charges and payments that are in effect, in the order of their numbers
 */
record GuestAccount(List<Integer> lots, List<LedgerEntry> entries, List<Bill> bills) {
    private record Lines(List<ResultRow> purchases, List<Bill.Extra> extras, List<Bill.Paid> payments) {}

    /** Returns the bidder on whose bill a change is a line. */
    static Optional<Bidder> holder(Change change) {
        if (change instanceof Change.Charge it) {
            return Optional.of(it.guest());
        }
        return change instanceof Change.Payment it ? Optional.of(it.guest()) : Optional.empty();
    }

    /** Returns the amounts that a change puts on a bill. */
    static List<Amount> amounts(Change change) {
        if (change instanceof Change.Charge it) {
            return List.of(it.amount());
        }
        return change instanceof Change.Payment it ? it.amounts() : List.of();
    }

    /**
     * Computes a guest's bills, one for each currency.
     *
     * @param spelling gives the event's one spelling of a currency
     */
    static GuestAccount of(
            Guest guest,
            List<Integer> lots,
            List<LedgerEntry> entries,
            List<ResultRow> rows,
            UnaryOperator<String> spelling) {
        Map<String, Lines> byCurrency = new LinkedHashMap<>();
        Function<String, Lines> lines = currency -> byCurrency.computeIfAbsent(
                spelling.apply(currency), any -> new Lines(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
        for (int lot : lots) {
            lines.apply(rows.get(lot).currency()).purchases.add(rows.get(lot));
        }
        for (LedgerEntry entry : entries) {
            for (Amount amount : amounts(entry.change())) {
                Lines bill = lines.apply(amount.currency());
                if (entry.change() instanceof Change.Charge it) {
                    bill.extras.add(new Bill.Extra(entry.number(), it.title(), amount.cents()));
                } else if (entry.change() instanceof Change.Payment it) {
                    bill.payments.add(new Bill.Paid(entry.number(), it.method(), amount.cents(), entry.atMs()));
                }
            }
        }
        List<Bill> bills = new ArrayList<>();
        byCurrency.forEach(
                (currency, it) -> bills.add(new Bill(guest, currency, it.purchases, it.extras, it.payments)));
        return new GuestAccount(lots, entries, List.copyOf(bills));
    }
}
