package org.gavel.protocol.ledger;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A line of a bill as people read it: one lot, or several of a lot with a fixed price.
 *
 * @param first the first of the line's purchases
 * @param lot the lot's number in the list of lots
 * @param numbers the numbers of the purchases at a fixed price, such as {@code 2/7}, or else none
 * @param valueCents the stated value of all of them, or 0
 * @param collected true if the guest has taken all of them
 */
public record BillItem(
        ResultRow first,
        String lot,
        List<String> numbers,
        int count,
        long valueCents,
        long priceCents,
        long premiumCents,
        boolean collected) {
    /** Returns the lines of a bill's purchases, in their order. */
    public static List<BillItem> of(Ledger ledger, Bill bill) {
        Map<List<Object>, BillItem> items = new LinkedHashMap<>();
        for (ResultRow row : bill.purchases()) {
            boolean fixed = ledger.hasFixedPrice(row);
            String lot = fixed ? row.lot().split("/", 2)[0] : row.lot();
            items.merge(
                    List.of(row.saleId(), lot, row.priceCents(), row.isCorrected()),
                    new BillItem(
                            row,
                            lot,
                            fixed ? List.of(row.lot()) : List.of(),
                            1,
                            ledger.valueCents(row),
                            row.priceCents(),
                            row.premiumCents(),
                            row.collected()),
                    BillItem::plus);
        }
        return List.copyOf(items.values());
    }

    private BillItem plus(BillItem more) {
        return new BillItem(
                first,
                lot,
                Stream.concat(numbers.stream(), more.numbers.stream()).toList(),
                count + more.count,
                Amount.add(valueCents, more.valueCents),
                Amount.add(priceCents, more.priceCents),
                Amount.add(premiumCents, more.premiumCents),
                collected && more.collected);
    }

    /** Returns the lot's title, after the count if there are several. */
    public String title() {
        return (count == 1 ? "" : count + " × ") + first.title();
    }

    public long totalCents() {
        return Amount.add(priceCents, premiumCents);
    }
}
