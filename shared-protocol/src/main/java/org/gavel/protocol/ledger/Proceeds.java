package org.gavel.protocol.ledger;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.text.Names;

/** The totals of one seller in one currency. The price goes to the seller, and the premium to the organiser. */
public record Proceeds(String seller, String currency, int sold, int unsold, long priceCents) {
    /** Adds up rows by seller, whatever the letter case. Rows without a seller or a result are left out. */
    public static List<Proceeds> of(List<ResultRow> rows) {
        Map<List<String>, Proceeds> all = new LinkedHashMap<>();
        for (ResultRow row : rows) {
            if (!row.seller().isBlank() && row.status() != ResultRow.Status.PENDING) {
                int sold = row.isSold() ? 1 : 0;
                all.merge(
                        List.of(Names.key(row.seller()), Amount.currencyKey(row.currency())),
                        new Proceeds(row.seller(), row.currency(), sold, 1 - sold, row.priceCents()),
                        Proceeds::plus);
            }
        }
        return all.values().stream()
                .sorted(Comparator.comparing(Proceeds::seller, String.CASE_INSENSITIVE_ORDER))
                .toList();
    }

    private Proceeds plus(Proceeds more) {
        return new Proceeds(
                seller, currency, sold + more.sold, unsold + more.unsold, Amount.add(priceCents, more.priceCents));
    }
}
