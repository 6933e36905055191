package org.gavel.desktop.screens.checkout;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ledger.FormDialog;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.ledger.PlainTables;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.DeskAdmission;
import org.gavel.protocol.ledger.EntryRules;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.SaleResult;

/** The dialogs of the Checkout screen. */
final class CheckoutDialogs {
    private static final double GAP_PX = 8;
    private static final double WARNINGS_WIDTH_EM = 40;
    private static final double HISTORY_WIDTH_EM = 62;
    private static final double HISTORY_GAP_PX = 12;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.ENGLISH).withZone(ZoneId.systemDefault());

    private final Desk desk;
    private final LedgerModel source;
    private final CheckoutModel model;

    CheckoutDialogs(Desk desk, LedgerModel source, CheckoutModel model) {
        this.desk = desk;
        this.source = source;
        this.model = model;
    }

    private Changes changes() {
        return source.ledger().changes();
    }

    private Runnable recording(Change change) {
        return () -> model.record(change, "");
    }

    /** Names the guest at the counter, or gives the typed paddle to a new guest. */
    void name() {
        Guest guest = model.guest();
        OptionalInt paddle = model.unknownPaddle();
        FormDialog form = new FormDialog(
                "checkout-name",
                "Name " + (guest == null ? "paddle " + paddle.orElseThrow() : guest.label()),
                "The name appears on the guest's bill for all sales of this event.");
        TextField name = form.field("name", "Name", guest == null ? "" : guest.name());
        form.show(
                desk,
                "Save the name",
                () -> recording(
                        guest == null
                                ? changes().name(paddle.orElseThrow(), name.getText())
                                : changes().rename(guest, name.getText())));
    }

    /** Adds a guest, with the first free paddle unless the user types another. */
    void addGuest() {
        FormDialog form = new FormDialog("guest-add", "Add a guest", "Guests who scan the QR code add themselves.");
        TextField name = form.field("name", "Name", "");
        TextField paddle = form.field("paddle", "Paddle", Integer.toString(GuestListing.freePaddle(source.ledger())));
        form.show(desk, "Add the guest", () -> {
            FormDialog.require(name, paddle);
            return recording(changes().name(GuestListing.newPaddle(source.ledger(), paddle.getText()), name.getText()));
        });
    }

    void extra() {
        Guest guest = model.guest();
        List<String> currencies = source.ledger().currencies();
        FormDialog form = new FormDialog(
                "checkout-extra",
                "Add a line for " + guest.label(),
                "Use this for a donation, raffle tickets or dinner. No premium is added.");
        TextField title = form.field("title", "What for", "");
        TextField amount = form.field("amount", "Amount", "");
        String usual = Stream.of(
                        Stream.of(MoneyFormat.ofEvent().currency()).filter(stated -> !stated.isEmpty()),
                        model.bills().stream().map(Bill::currency),
                        currencies.stream())
                .flatMap(names -> names)
                .findFirst()
                .orElse("");
        // Before the first sale, the ledger knows no currency.
        TextField currency =
                currencies.equals(List.of(usual)) ? new TextField(usual) : form.field("currency", "Currency", usual);
        boolean isJoint = !guest.equals(
                        source.ledger().unmerged().guest(guest.reference()).orElse(guest))
                && guest.paddles().size() > 1;
        TextField paddle = isJoint
                ? form.field(
                        "paddle",
                        "For paddle",
                        Integer.toString(guest.reference().paddle()))
                : null;
        form.show(desk, "Add the line", () -> {
            FormDialog.require(title, amount);
            long cents = new MoneyFormat(currency.getText().strip()).parse(amount.getText());
            Guest person = isJoint ? source.ledger().person(paddle.getText()) : guest;
            if (isJoint && !guest.bidders().contains(person.reference())) {
                throw new IllegalArgumentException("Enter one of this bill's paddles.");
            }
            return recording(changes().charge(person, title.getText(), cents, currency.getText()));
        });
    }

    /** Admits a further desk through a finished sale. While a sale runs, its clerk admits those who have joined it. */
    void admit() {
        Optional<String> finished = DeskAdmission.saleIn(source.ledger());
        if (finished.isEmpty()) {
            desk.notify(Notice.warning(
                    "No sale has finished yet", "Open the sale on both computers, and choose More > Admit a clerk."));
            return;
        }
        FormDialog form = new FormDialog(
                "checkout-admit",
                "Admit a desk",
                "The other computer shows its desk ID when it is refused a payment or another entry.");
        TextField id = form.field("id", "Desk ID", "");
        form.show(desk, "Admit", () -> {
            FormDialog.require(id);
            SaleWord command = SaleWord.admit(DeskAdmission.deskId(id.getText())
                    .orElseThrow(
                            () -> new IllegalArgumentException("a desk ID has 16 digits and letters from a to f")));
            return () -> model.admit(() ->
                    desk.house().say(finished.get(), command).whenCompleteAsync((answer, failure) -> {}, desk.ui()));
        });
    }

    /** Asks which sales are billed. */
    void sales() {
        Ledger ledger = source.ledger();
        Map<String, CheckBox> boxes = new LinkedHashMap<>();
        for (SaleResult sale : ledger.sales()) {
            CheckBox box = new CheckBox(ReadingOrder.leftToRight(ledger.distinctTitle(sale)));
            box.setMnemonicParsing(false);
            box.setSelected(!ledger.isExcluded(sale.saleId()));
            boxes.put(sale.saleId(), box);
        }
        VBox list = new VBox(GAP_PX);
        list.getChildren().addAll(boxes.values());
        Dialogs.ask(
                desk,
                new Dialogs.Question(
                        "checkout-sales",
                        "Which sales are billed?",
                        boxes.isEmpty()
                                ? "No sale has been opened yet."
                                : "Clear the box of a rehearsal. Its results are kept, so you can bill it again later.",
                        "Save",
                        "Cancel"),
                list,
                () -> model.recordAll(
                        boxes.entrySet().stream()
                                .filter(box -> box.getValue().isSelected() == ledger.isExcluded(box.getKey()))
                                .map(box -> ledger.changes()
                                        .exclude(box.getKey(), !box.getValue().isSelected()))
                                .toList(),
                        ""));
    }

    void warnings() {
        VBox list = new VBox(GAP_PX);
        for (String warning : model.warnings()) {
            Label label = Labels.wrapping(ReadingOrder.leftToRight(warning), "callout", "warning");
            label.setMaxWidth(Double.MAX_VALUE);
            list.getChildren().add(label);
        }
        Overlay overlay = new Overlay("checkout-warning-list", "Check before guests pay", list, WARNINGS_WIDTH_EM);
        overlay.setDefault(overlay.addButton("Close", () -> {}));
        desk.overlays().show(overlay);
    }

    /** Lists all entries, newest first, and offers to reverse one. */
    void history() {
        Ledger ledger = source.ledger();
        TableView<LedgerEntry> table = new TableView<>();
        table.setId("checkout-entries");
        table.getStyleClass().add("checkout-history-table");
        table.setAccessibleText("Entries of the ledger");
        table.setPlaceholder(Labels.of("Payments, corrections and names will be listed here.", "subtle"));
        PlainTables.column(table, "No.", 45, entry -> Integer.toString(entry.number()));
        PlainTables.column(table, "When", 110, entry -> TIME.format(Instant.ofEpochMilli(entry.atMs())));
        PlainTables.column(table, "Who", 90, LedgerEntry::author);
        PlainTables.column(table, "What", 440, entry -> describe(ledger, entry));
        PlainTables.column(table, "Why", 140, LedgerEntry::reason);
        List<LedgerEntry> entries = new ArrayList<>(ledger.entries());
        Collections.reverse(entries);
        table.getItems().setAll(entries);
        VBox content = new VBox(HISTORY_GAP_PX);
        ledger.gaps().forEach(gap -> content.getChildren().add(Labels.wrapping(gap, "callout", "warning")));
        content.getChildren().add(table);
        VBox.setVgrow(table, Priority.ALWAYS);
        Overlay overlay = new Overlay("checkout-history-list", "History", content, HISTORY_WIDTH_EM);
        Button reverse = overlay.addButton(
                "Reverse the entry…",
                () -> reverse(ledger, table.getSelectionModel().getSelectedItem()));
        reverse.setDisable(true);
        table.getSelectionModel()
                .selectedItemProperty()
                .addListener((property, before, entry) -> reverse.setDisable(entry == null
                        || !model.canWrite()
                        || EntryRules.complaint(ledger.entries(), new Change.Reversal(entry.number()), "")
                                .isPresent()));
        overlay.setDefault(overlay.addButton("Close", () -> {}));
        desk.overlays().show(overlay);
    }

    private static String describe(Ledger ledger, LedgerEntry entry) {
        return (ledger.isReversed(entry.number()) ? "(reversed) " : "")
                + ledger.describeWithTitles(entry.change(), MoneyFormat.notation());
    }

    private void reverse(Ledger ledger, LedgerEntry entry) {
        FormDialog form = new FormDialog(
                "checkout-reverse",
                "Reverse entry " + entry.number() + "?",
                "The entry “" + ledger.describeWithTitles(entry.change(), MoneyFormat.notation())
                        + "” stops counting, and stays in the history.");
        TextField reason = form.field("reason", "Reason (optional)", "");
        form.show(desk, "Reverse it", () -> {
            Change reversal = changes().reverse(entry.number());
            return () -> model.record(reversal, reason.getText().strip());
        });
    }
}
