package org.gavel.protocol.ledger;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an event has raised in one currency, and how much of it has been paid. What was raised equals what was paid plus
 * what is due, less the refunds that are due.
 *
 * @param auctionCents the prices of the lots that were won with a bid
 * @param fixedPriceCents the tickets and donations that were bought at a fixed price
 * @param extraCents the lines that a desk has added to bills
 * @param paidByMethod the money taken less refunds, for every method
 * @param donors what each donor's or seller's lots have brought in
 */
public record GrandTotal(
        String currency,
        long auctionCents,
        long fixedPriceCents,
        long premiumCents,
        long extraCents,
        Map<PaymentMethod, Long> paidByMethod,
        long dueCents,
        long refundDueCents,
        List<Proceeds> donors) {
    /** One line of a table of totals. */
    public record Figure(String name, long cents) {}

    public GrandTotal {
        paidByMethod = Map.copyOf(paidByMethod);
        donors = List.copyOf(donors);
    }

    /** Returns one total for each currency that is on a bill. */
    public static List<GrandTotal> of(Ledger ledger) {
        Map<String, List<Bill>> bills = ledger.bills().stream().collect(Collectors.groupingBy(Bill::currency));
        return ledger.currencies().stream()
                .filter(bills::containsKey)
                .map(currency -> of(ledger, currency, bills.get(currency)))
                .toList();
    }

    private static GrandTotal of(Ledger ledger, String currency, List<Bill> bills) {
        Map<Boolean, List<ResultRow>> byFixedPrice = bills.stream()
                .flatMap(bill -> bill.purchases().stream())
                .collect(Collectors.partitioningBy(ledger::hasFixedPrice));
        List<Bill.Paid> payments =
                bills.stream().flatMap(bill -> bill.payments().stream()).toList();
        Map<PaymentMethod, Long> paid = new EnumMap<>(PaymentMethod.class);
        for (PaymentMethod method : PaymentMethod.values()) {
            paid.put(method, Amount.sum(payments, one -> one.method() == method ? one.cents() : 0));
        }
        return new GrandTotal(
                currency,
                Amount.sum(byFixedPrice.get(false), ResultRow::priceCents),
                Amount.sum(byFixedPrice.get(true), ResultRow::priceCents),
                Amount.sum(bills, Bill::premiumCents),
                Amount.sum(bills, Bill::extraCents),
                paid,
                Amount.sum(bills, bill -> Math.max(0, bill.balanceCents())),
                Amount.sum(bills, bill -> Math.max(0, -bill.balanceCents())),
                ledger.proceeds().stream()
                        .filter(one -> Amount.currencyKey(one.currency()).equals(Amount.currencyKey(currency)))
                        .toList());
    }

    /** Returns what all bills come to, whether they are paid or not. */
    public long raisedCents() {
        return Amount.sum(sources(), Figure::cents);
    }

    /** Returns the parts of {@link #raisedCents} that are not zero. */
    public List<Figure> sources() {
        return withoutZeros(Stream.of(
                new Figure("Auction lots", auctionCents),
                new Figure("Tickets and appeals", fixedPriceCents),
                new Figure("Buyer's premiums", premiumCents),
                new Figure("Donations and extras", extraCents)));
    }

    /** Returns where that money is now. Refunds that are due are negative, and zeros are left out. */
    public List<Figure> settlement() {
        Stream<Figure> paid = Stream.of(PaymentMethod.values())
                .map(method -> new Figure("Paid (" + method.word() + ")", paidByMethod.get(method)));
        return withoutZeros(Stream.concat(
                paid, Stream.of(new Figure("Still due", dueCents), new Figure("Refunds due", -refundDueCents))));
    }

    private static List<Figure> withoutZeros(Stream<Figure> figures) {
        return figures.filter(one -> one.cents() != 0).toList();
    }
}
