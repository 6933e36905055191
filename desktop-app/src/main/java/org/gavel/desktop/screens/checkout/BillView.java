package org.gavel.desktop.screens.checkout;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.BillItem;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.OpenLead;
import org.gavel.protocol.text.Plurals;

/**
 * The words of one guest's bills.
 *
 * @param balances one for each currency
 * @param leads names the open lots that the guest is winning, or is empty
 */
record BillView(String guest, StyledText collection, List<Line> lines, List<Balance> balances, String leads) {
    /** More would push the bill out of sight. The printed bill lists all. */
    private static final int LEADS_SHOWN = 8;

    /** A lot, the premium or an extra charge. */
    record Line(String lot, String item, String sale, String amount) {}

    /** What is left to do about one currency. The style is that of a callout. */
    record Balance(String heading, String detail, String amount, String style) {}

    static BillView of(Ledger ledger, Guest guest) {
        List<Bill> bills = ledger.bills(guest);
        List<Line> lines = new ArrayList<>();
        for (Bill bill : bills) {
            for (BillItem item : BillItem.of(ledger, bill)) {
                String numbers = item.numbers().isEmpty() ? "" : " · No. " + String.join(", ", item.numbers());
                String title = item.title() + (item.first().isCorrected() ? " (corrected)" : "") + numbers;
                lines.add(new Line(item.lot(), title, item.first().saleTitle(), money(bill, item.priceCents())));
            }
            if (bill.premiumCents() != 0) {
                lines.add(new Line("", "Buyer's premium", "", money(bill, bill.premiumCents())));
            }
            bill.extras().forEach(extra -> lines.add(new Line("", extra.title(), "", money(bill, extra.cents()))));
        }
        return new BillView(
                guest.label(),
                collection(ledger, bills),
                lines,
                bills.stream().map(bill -> balance(ledger, bill)).toList(),
                leads(ledger, ledger.leads(guest)));
    }

    private static String leads(Ledger ledger, List<OpenLead> leads) {
        if (leads.isEmpty()) {
            return "";
        }
        String first = leads.stream()
                .limit(LEADS_SHOWN)
                .map(lead -> lead.title()
                        + (ledger.sale(lead.saleId()).single()
                                ? ""
                                : " (" + ledger.sale(lead.saleId()).title() + ", lot " + lead.lot() + ")")
                        + " at "
                        + LedgerModel.money(lead.price().cents(), lead.price().currency()))
                .collect(Collectors.joining(", "));
        return "This bill is provisional. The guest is winning " + first
                + (leads.size() > LEADS_SHOWN ? " and " + (leads.size() - LEADS_SHOWN) + " more" : "")
                + ". A lot is billed when it closes.";
    }

    static String money(Bill bill, long cents) {
        return LedgerModel.money(cents, bill.currency());
    }

    /** Several tickets of one lot count as one lot. */
    private static StyledText collection(Ledger ledger, List<Bill> bills) {
        List<BillItem> lots = bills.stream()
                .flatMap(bill -> BillItem.of(ledger, bill).stream())
                .toList();
        List<String> left = lots.stream()
                .filter(item -> !item.collected())
                .map(BillItem::lot)
                .toList();
        if (left.isEmpty()) {
            return lots.isEmpty() ? StyledText.NONE : StyledText.good("Collected");
        }
        return left.size() == lots.size()
                ? StyledText.plain(Plurals.count(left.size(), "lot") + " to collect")
                : StyledText.warning("Still to collect: lot " + left.get(0)
                        + (left.size() == 1 ? "" : " and " + (left.size() - 1) + " more"));
    }

    private static Balance balance(Ledger ledger, Bill bill) {
        long balanceCents = bill.balanceCents();
        String payments = bill.payments().stream()
                .map(one -> (one.cents() < 0 ? "refunded " : "paid ") + money(bill, Math.abs(one.cents())) + " ("
                        + one.method().word() + ")")
                .collect(Collectors.joining(", "));
        String detail = payments.isEmpty() ? "" : "Total " + money(bill, bill.totalCents()) + ", " + payments;
        if (ledger.isUnconfirmed(bill)) {
            return new Balance("This bill may be incomplete", detail, "Unconfirmed", "warning");
        }
        if (balanceCents < 0) {
            return new Balance("Refund due", detail, money(bill, -balanceCents), "bad");
        }
        if (!ledger.leads(bill.guest()).isEmpty() && !ledger.isIncomplete()) {
            return balanceCents == 0
                    ? new Balance("Paid so far", detail, "Provisional", "warning")
                    : new Balance("To pay so far", detail, money(bill, balanceCents), "warning");
        }
        if (balanceCents == 0) {
            return new Balance("Paid", detail, money(bill, 0) + " due", "good");
        }
        if (ledger.isIncomplete()) {
            return new Balance("To pay; this bill may be incomplete", detail, money(bill, balanceCents), "warning");
        }
        return payments.isEmpty()
                ? new Balance("To pay", "", money(bill, balanceCents), "plain")
                : new Balance("Remainder to pay", detail, money(bill, balanceCents), "warning");
    }
}
