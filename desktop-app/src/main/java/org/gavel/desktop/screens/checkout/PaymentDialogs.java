package org.gavel.desktop.screens.checkout;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ledger.FormDialog;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;

/** The dialogs in which a cashier takes part of a payment, or merges two bills. */
final class PaymentDialogs {
    private final Desk desk;
    private final LedgerModel source;
    private final CheckoutModel model;

    PaymentDialogs(Desk desk, LedgerModel source, CheckoutModel model) {
        this.desk = desk;
        this.source = source;
        this.model = model;
    }

    /** Records a part of what the guest at the counter owes, or of the refund that is due. */
    void part() {
        // The ring refuses a payment that is based on this ledger if another desk has taken one since.
        Ledger seen = source.ledger();
        Guest guest = model.guest();
        List<Bill> open =
                model.bills().stream().filter(bill -> bill.balanceCents() != 0).toList();
        FormDialog form = new FormDialog(
                "checkout-part",
                (open.stream().allMatch(Bill::isPaid) ? "Part of the refund for " : "Part payment by ") + guest.label(),
                open.stream().map(PaymentDialogs::balance).collect(Collectors.joining(". ", "", ".")));
        TextField amount = form.field("amount", "Amount", "");
        ChoiceBox<PaymentMethod> method = form.choice(
                "method", "Method", List.of(PaymentMethod.values()), PaymentMethod.CASH, PaymentMethod::word);
        form.pairLastTwo();
        Supplier<Bill> chosen = open.size() == 1
                ? () -> open.get(0)
                : form.choice("bill", "Bill", open, open.get(0), PaymentDialogs::balance)::getValue;
        form.show(desk, "Record it", () -> {
            FormDialog.require(amount);
            Change payment = part(seen, chosen.get(), method.getValue(), amount.getText());
            return () -> model.record(payment, "");
        });
    }

    private static String balance(Bill bill) {
        return BillView.money(bill, Math.abs(bill.balanceCents())) + (bill.isPaid() ? " is to be refunded" : " is due");
    }

    /** Reads a typed amount. */
    static Change part(Ledger ledger, Bill bill, PaymentMethod method, String typed) {
        long cents = new MoneyFormat(bill.currency()).parse(typed);
        return ledger.changes().pay(bill.guest(), method, cents, bill.currency(), MoneyFormat.notation());
    }

    /** Puts another guest's bill on that of the guest at the counter. */
    void merge() {
        Guest into = model.guest();
        FormDialog form = new FormDialog(
                "checkout-merge",
                "Merge a bill into that of " + into.label(),
                "Use this for a couple, or a guest who checked in twice. Both paddles keep working, but do not"
                        + " bid against each other. History can reverse the merge.");
        TextField other = form.field(
                "guest",
                "Paddle or name of the other bill",
                model.namesakes().stream()
                        .findFirst()
                        .map(one -> one.paddles().isEmpty() ? one.label() : Integer.toString(one.paddle()))
                        .orElse(""));
        Label preview = form.note("preview");
        form.show(desk, "Merge the bills", () -> {
            preview.setText("");
            FormDialog.require(other);
            Guest from = source.ledger().guest(other.getText());
            Change merge = source.ledger().changes().merge(from, into);
            List<Amount> total = Ledger.totals(source.ledger().bills(from), Bill::totalCents);
            preview.setText(ReadingOrder.leftToRight(from.label()
                    + (total.isEmpty()
                            ? " has bought nothing so far."
                            : " has a bill of " + LedgerModel.list(total) + ".")));
            return () -> model.record(merge, "");
        });
    }
}
