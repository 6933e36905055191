package org.gavel.desktop.screens.sale.lots;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Dialogs.Question;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.lists.merge.LotEdit;
import org.gavel.node.lists.merge.LotPart;
import org.gavel.node.lists.merge.LotRemoval;
import org.gavel.node.lists.merge.MergePlan;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.SaleInfo;

/**
 * The dialog that adds, changes or removes one lot. It stays open until the sale agrees, so a refusal loses nothing.
 */
final class LotEditor {
    private static final String ID = Ids.Sale.LOT_EDITOR;
    private static final double WIDTH_EM = 50;

    private final Desk desk;
    private final String saleId;
    private final String currency;
    private final Consumer<String> onSaved;
    private final Supplier<Map<Integer, String>> guestNames;
    private final Map<LotPart, TextInputControl> fields = new EnumMap<>(LotPart.class);
    private final VBox content;
    private final LotPhotoField photo;
    private final Overlay overlay;

    @FXML
    private TextField number;

    @FXML
    private VBox photoBox;

    @FXML
    private Label message;

    /** The lot on which the typed changes are based, or null while it is new. */
    private SaleLot seen;

    private boolean busy;
    private boolean closed;

    private LotEditor(
            Desk desk,
            SaleInfo sale,
            SaleLot lot,
            Supplier<Map<Integer, String>> guestNames,
            Consumer<String> onSaved) {
        this.desk = desk;
        this.onSaved = onSaved;
        this.guestNames = guestNames;
        saleId = sale.saleId();
        currency = sale.currency();
        seen = lot;
        content = Fxml.load(this, "lot-editor.fxml");
        for (LotPart part : LotPart.values()) {
            TextInputControl field = (TextInputControl) content.lookup(
                    "#" + ID + "-" + part.name().toLowerCase(Locale.ROOT).replace('_', '-'));
            field.setText(part.text(lot, currency, MoneyFormat.notation()));
            fields.put(part, field);
        }
        if (sale.way() == SaleWay.LIVE) {
            fields.get(LotPart.BUY_NOW).setPromptText("Not in a live sale");
        }
        number.setText(lot == null ? LotEdit.nextNumber(sale) : lot.number());
        number.setDisable(lot != null);
        photo = new LotPhotoField(desk, saleId, lot == null ? "" : lot.number());
        photoBox.getChildren().add(photo);
        overlay = new Overlay(ID, lot == null ? "Add a lot" : "Edit lot " + lot.number(), content, WIDTH_EM);
    }

    /**
     * Makes the user a clerk, who alone sees the reserves, and opens the dialog.
     *
     * @param number the lot to edit, or an empty string for a new one
     * @param onSaved receives the number of each lot that was saved
     */
    static void open(
            Desk desk,
            String saleId,
            String number,
            Supplier<Map<Integer, String>> guestNames,
            Consumer<String> onSaved) {
        desk.feeds()
                .withClerkName(() -> desk.notifyFailure(
                        ClerkCommands.read(desk.house(), saleId)
                                .thenAcceptAsync(
                                        sale -> {
                                            if (!number.isEmpty() && sale.listed(number) == null) {
                                                desk.notify(Notice.warning(
                                                        "Lot " + number + " is gone",
                                                        "Somebody else has just removed it."));
                                            } else if (!desk.overlays()
                                                    .openProperty()
                                                    .get()) { // A double click asks twice.
                                                new LotEditor(desk, sale, sale.listed(number), guestNames, onSaved)
                                                        .show();
                                            }
                                        },
                                        desk.ui()),
                        "The lots cannot be edited"));
    }

    private void show() {
        if (seen != null) {
            addButton("Remove the lot…", ID + "-remove", this::askToRemove);
        }
        overlay.addButton("Cancel", () -> {}).setId(Ids.no(ID));
        if (seen == null) {
            addButton(
                    "Save and add another",
                    ID + "-another",
                    () -> save(null, () -> open(desk, saleId, "", guestNames, onSaved)));
        }
        overlay.setDefault(addButton("Save", Ids.yes(ID), () -> save(null, () -> {})));
        overlay.setInitialFocus(fields.get(LotPart.TITLE));
        overlay.setOnClosed(() -> closed = true);
        desk.overlays().show(overlay);
    }

    private Button addButton(String text, String id, Runnable action) {
        Button button = overlay.addButton(text, action);
        button.setId(id);
        button.setOnAction(pressed -> {
            if (!busy) {
                action.run();
            }
        });
        return button;
    }

    /** @param confirmed the plan whose warning the user has accepted, or null */
    private void save(MergePlan confirmed, Runnable afterwards) {
        Map<LotPart, String> typed = new EnumMap<>(LotPart.class);
        fields.forEach((part, field) -> typed.put(part, field.getText()));
        LotEdit edit;
        try {
            edit = new LotEdit(number.getText(), seen, typed, currency, MoneyFormat.notation());
        } catch (IllegalArgumentException e) {
            refuse(LedgerModel.sentence(e.getMessage()));
            return;
        }
        await(
                photo.check().thenComposeAsync(usable -> ClerkCommands.read(desk.house(), saleId), desk.ui()),
                "",
                sale -> {
                    Optional<String> conflict = edit.conflict(sale);
                    if (conflict.isPresent()) {
                        showConflict(edit, sale, LedgerModel.sentence(conflict.get()));
                        return;
                    }
                    MoneyFormat money = new MoneyFormat(currency);
                    MergePlan plan = edit.plan(sale.withGuestNames(guestNames.get()), money::format);
                    Assessment assessment = plan.entry().assess(MoneyFormat.notation());
                    if (assessment.isDoubtful() && (confirmed == null || !confirmed.covers(plan))) {
                        Question question = new Question(
                                ID + "-risk",
                                assessment.question(),
                                assessment.reasons(),
                                assessment.action(),
                                "Go back");
                        Dialogs.confirm(desk, question, () -> save(plan, afterwards));
                    } else {
                        await(edit.send(desk.house(), sale), "", lot -> saved(lot, afterwards));
                    }
                });
    }

    /** Keeps what the user has changed and shows the rest as it is now, so that saving again is a choice. */
    private void showConflict(LotEdit edit, SaleInfo sale, String sentence) {
        if (seen == null) {
            refuse(sentence);
            return;
        }
        seen = sale.listed(seen.number());
        number.setDisable(seen != null);
        if (seen == null) {
            refuse(sentence + " Save again to add it back.");
            return;
        }
        fields.forEach((part, field) -> {
            if (!edit.changes(part)) {
                field.setText(part.text(seen, currency, MoneyFormat.notation()));
            }
        });
        refuse(sentence + " Save again to replace that with your change.");
    }

    private void saved(SaleLot lot, Runnable afterwards) {
        seen = lot;
        number.setDisable(true);
        fields.forEach((part, field) -> field.setText(part.text(lot, currency, MoneyFormat.notation())));
        onSaved.accept(lot.number());
        await(photo.save(lot.number()), "The lot was saved, but not its photo. ", done -> {
            if (!closed) {
                overlay.close();
                afterwards.run();
            }
        });
    }

    private void askToRemove() {
        await(
                ClerkCommands.read(desk.house(), saleId).thenApply(sale -> LotRemoval.of(sale, number.getText())),
                "",
                removal -> {
                    Assessment assessment = removal.entry().assess(MoneyFormat.notation());
                    String text = "“" + removal.lot().title() + "” "
                            + (removal.deletes()
                                    ? "is deleted from the sale, with its photo."
                                    : "is withdrawn, and More > Restore a withdrawn lot brings it back.")
                            + (assessment.isDoubtful() ? " " + assessment.reasons() : "");
                    Question question = new Question(
                            ID + "-removal",
                            "Remove lot " + removal.lot().lot() + "?",
                            text,
                            "Remove the lot",
                            "Keep it");
                    Dialogs.confirm(
                            desk, question, () -> await(removal.send(desk.house()), "", done -> overlay.close()));
                });
    }

    /** Waits for a request, and shows its failure after this introduction. The fields cannot change meanwhile. */
    private <T> void await(CompletableFuture<T> request, String introduction, Consumer<T> then) {
        setBusy(true);
        showMessage("Please wait…", "subtle");
        request.whenCompleteAsync(
                (answer, failure) -> {
                    setBusy(false);
                    showMessage("", "subtle");
                    if (failure != null) {
                        refuse(introduction + desk.explain(failure, LedgerModel.sentence(failure)));
                        return;
                    }
                    try {
                        then.accept(answer);
                    } catch (IllegalArgumentException e) { // The changes do not fit those of another clerk.
                        refuse(LedgerModel.sentence(e.getMessage()));
                    }
                },
                desk.ui());
    }

    private void setBusy(boolean now) {
        busy = now;
        fields.values().forEach(field -> field.setEditable(!now));
    }

    private void refuse(String sentence) {
        if (closed) {
            desk.notify(Notice.warning("Check lot " + number.getText(), sentence));
        } else {
            showMessage(sentence, "field-message");
        }
    }

    private void showMessage(String text, String style) {
        message.setText(ReadingOrder.leftToRight(text));
        message.getStyleClass().setAll("label", style);
    }
}
