package org.gavel.protocol.ledger;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.notation.Sellers;
import org.gavel.protocol.text.Names;

/** The totals of one seller in one currency. The price goes to the seller, and the premium to the organiser. */
public record Proceeds(String seller, String currency, int sold, int unsold, long priceCents) {
    /**
     * Adds up rows by seller, whatever the spelling. Rows without a seller or a result are left out. A seller who is
     * given by paddle and by name appears once, by name.
     */
    public static List<Proceeds> of(List<ResultRow> rows, Ledger ledger) {
        Map<String, String> spellings = new HashMap<>();
        rows.forEach(row -> spellings.putIfAbsent(Names.key(row.seller()), row.seller()));
        Map<String, String> sellers = new HashMap<>();
        Map<List<String>, Proceeds> all = new LinkedHashMap<>();
        for (ResultRow row : rows) {
            if (!row.seller().isBlank() && row.status() != ResultRow.Status.PENDING) {
                int sold = row.isSold() ? 1 : 0;
                String seller = sellers.computeIfAbsent(row.seller(), given -> nameOfPaddle(given, ledger.unmerged())
                        .map(name -> spellings.get(Names.key(name)))
                        .orElse(given));
                all.merge(
                        List.of(Sellers.key(seller), Amount.currencyKey(row.currency())),
                        new Proceeds(seller, row.currency(), sold, 1 - sold, row.priceCents()),
                        Proceeds::plus);
            }
        }
        return all.values().stream()
                .sorted(Comparator.comparing(Proceeds::seller, String.CASE_INSENSITIVE_ORDER))
                .toList();
    }

    /** Returns the name for a seller who is given by paddle, unless another guest shares the paddle or the name. */
    private static Optional<String> nameOfPaddle(String seller, Ledger ledger) {
        return new SellerNames(ledger)
                .holder(seller)
                .filter(guest -> ledger.namesakes(guest).isEmpty())
                .map(Guest::name);
    }

    private Proceeds plus(Proceeds more) {
        return new Proceeds(
                seller, currency, sold + more.sold, unsold + more.unsold, Amount.add(priceCents, more.priceCents));
    }
}
