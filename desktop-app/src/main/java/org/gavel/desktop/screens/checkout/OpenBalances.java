package org.gavel.desktop.screens.checkout;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.checkout.CheckoutModel.GuestRow;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.text.Plurals;

/** Keeps the list of unpaid guests and the event's totals, by counting again only the guests whose bills change. */
final class OpenBalances {
    /** What the screen shows beside the counter. */
    record Summary(String heading, String totals, List<GuestRow> rows) {}

    private final Map<Guest, GuestRow> rows = new TreeMap<>(Comparator.comparingInt(Guest::paddle)
            .thenComparing(Guest::label, String.CASE_INSENSITIVE_ORDER)
            .thenComparing(Guest::id)
            .thenComparing(Guest::label));
    private final Total due = new Total();
    private final Total refunds = new Total();
    private final Map<PaymentMethod, Total> takings = new EnumMap<>(PaymentMethod.class);
    private int unpaidGuests;
    private Ledger counted = Ledger.EMPTY;
    private AmountNotation notation = MoneyFormat.notation();
    private Summary summary = summarise();

    Summary in(Ledger ledger) {
        if (!notation.equals(MoneyFormat.notation())) {
            notation = MoneyFormat.notation();
            rows.replaceAll((guest, old) -> GuestRow.of(guest, counted.bills(guest)));
            summary = summarise();
        }
        if (ledger != counted) {
            Optional<List<Guest>> changed = ledger.guestsChangedSince(counted);
            changed.map(this::asCounted).orElseGet(counted::guests).forEach(guest -> count(guest, -1));
            counted = ledger;
            changed.orElseGet(ledger::guests).forEach(guest -> count(guest, 1));
            summary = summarise();
        }
        return summary;
    }

    /** Returns these guests as they were last counted. They may have had other names, or been unknown. */
    private List<Guest> asCounted(List<Guest> guests) {
        return guests.stream()
                .flatMap(guest -> guest.bidders().stream())
                .flatMap(bidder -> counted.guest(bidder).stream())
                .distinct()
                .toList();
    }

    /** Adds a guest's bills if the sign is 1, and takes them out again if it is -1. */
    private void count(Guest guest, int sign) {
        List<Bill> bills = counted.bills(guest);
        for (Bill bill : bills) {
            if (bill.balanceCents() != 0) {
                (bill.isPaid() ? refunds : due).count(bill.currency(), Math.abs(bill.balanceCents()), sign);
                rows.compute(guest, (any, old) -> sign > 0 ? GuestRow.of(guest, bills) : null);
            }
            for (Bill.Paid paid : bill.payments()) {
                takings.computeIfAbsent(paid.method(), any -> new Total()).count(bill.currency(), paid.cents(), sign);
            }
        }
        unpaidGuests += bills.stream().allMatch(Bill::isPaid) ? 0 : sign;
    }

    private Summary summarise() {
        List<String> lines = new ArrayList<>();
        addLine(lines, "Due", due);
        if (!counted.isIncomplete()) {
            addLine(lines, "To refund", refunds);
        }
        takings.forEach((method, total) -> addLine(lines, "Taken (" + method.word() + ")", total));
        String heading = Plurals.count(unpaidGuests, "guest has", "guests have") + " not paid";
        String settled = counted.isIncomplete() ? "The bills may be incomplete" : "No bill is unpaid";
        return new Summary(unpaidGuests == 0 ? settled : heading, String.join("\n", lines), List.copyOf(rows.values()));
    }

    private void addLine(List<String> lines, String name, Total total) {
        List<Amount> amounts = total.in(counted.currencies());
        if (!amounts.isEmpty()) {
            lines.add(name + ": " + LedgerModel.list(amounts));
        }
    }

    /** Sums per currency. They cannot overflow, so that even an absurd amount can be taken out again. */
    private static final class Total {
        private static final BigInteger MAX = BigInteger.valueOf(Long.MAX_VALUE);

        private final Map<String, BigInteger> sums = new HashMap<>();

        void count(String currency, long cents, int sign) {
            sums.merge(currency, BigInteger.valueOf(cents).multiply(BigInteger.valueOf(sign)), BigInteger::add);
        }

        /** Returns the sums that are not zero, in the order of these currencies. */
        List<Amount> in(List<String> currencies) {
            return currencies.stream()
                    .filter(currency ->
                            sums.getOrDefault(currency, BigInteger.ZERO).signum() != 0)
                    .map(currency -> new Amount(
                            sums.get(currency).min(MAX).max(MAX.negate()).longValue(), currency))
                    .toList();
        }
    }
}
