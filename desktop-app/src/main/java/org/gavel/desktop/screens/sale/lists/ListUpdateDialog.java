package org.gavel.desktop.screens.sale.lists;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.sale.LotText;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.lists.merge.LotChange;
import org.gavel.node.lists.merge.MergePlan;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.SaleWord;

/** Shows what a list would add to a sale and change in it, and sends it when the clerk agrees. */
public final class ListUpdateDialog {
    private static final double WIDTH_EM = 66;
    private static final double LINE_EM = 1.25;
    private static final double ROW_PADDING_EM = 0.9;

    private final Desk desk;
    private final SaleModel sale;
    private final ImportModel model;
    private final ListUpdate update;
    private final TableView<LotChange> changes = new TableView<>();
    private final ImportPreview preview;
    private final VBox content;

    @FXML
    private VBox riskBox;

    @FXML
    private Label risk;

    @FXML
    private CheckBox sameThings;

    private Button send;

    public ListUpdateDialog(Desk desk, SaleModel sale) {
        this.desk = desk;
        this.sale = sale;
        model = new ImportModel(desk.background(), desk.ui(), this::refresh);
        update = new ListUpdate(sale);
        content = Fxml.load(this, "list-update.fxml");
        preview = new ImportPreview(model, desk.letters().get(), "Changes", changes);
        preview.preferResult(true);
        content.getChildren().add(0, preview);
        sameThings.selectedProperty().addListener((property, was, now) -> send.setDisable(!update.maySend(now)));
        changes.setId("import-changes");
        changes.setRowFactory(table -> new ChangeRow());
        changes.setPlaceholder(Labels.of("The list adds no lot and changes no text or start price.", "subtle"));
        ImportPreview.addColumn(
                changes,
                "Action",
                80,
                change -> LotText.capitalised(change.kind().verb()));
        ImportPreview.addColumn(changes, "Lot", 60, change -> change.lot().number());
        ImportPreview.addColumn(
                changes,
                "Title",
                220,
                change -> change.before() == null
                        ? change.lot().title()
                        : change.before().title());
        ImportPreview.addColumn(changes, "Details", 500, this::details);
    }

    private String details(LotChange change) {
        long startCents = change.lot().pricing().openingCents();
        if (change.before() == null) {
            return startCents == 0
                    ? "no start price"
                    : (change.lot().pricing() instanceof Pricing.Fixed ? "costs " : "starts at ")
                            + sale.money().format(startCents);
        }
        return String.join("\n", change.details());
    }

    public void show(Path file) {
        open("Add or correct lots");
        model.open(file);
    }

    private void open(String heading) {
        Overlay overlay = new Overlay(Ids.Sale.LIST_QUESTION, heading, content, WIDTH_EM);
        Button cancel = overlay.addButton("Cancel", () -> {});
        cancel.setId(Ids.no(Ids.Sale.LIST_QUESTION));
        send = overlay.addButton("Update the sale", this::confirmed);
        send.setId(Ids.yes(Ids.Sale.LIST_QUESTION));
        send.getStyleClass().add("accent");
        overlay.setInitialFocus(cancel);
        refresh();
        desk.overlays().show(overlay);
    }

    private void refresh() {
        update.review(model.list());
        List<String> notes = new ArrayList<>(model.notes());
        notes.addAll(update.notes());
        notes.add(
                "What the list has no row or column for stays. Changed amounts of reserves and increments are not listed.");
        preview.show(update.plan().map(MergePlan::summary).orElse(""), notes);
        update.refusal().ifPresent(preview::showRefusal);
        changes.getItems()
                .setAll(update.plan().stream()
                        .flatMap(plan -> plan.changes().stream())
                        .filter(change -> change.kind() != LotChange.Kind.SAME)
                        .toList());
        risk.setText(update.risk().orElse(""));
        Visibility.show(update.risk().isPresent(), riskBox);
        sameThings.setSelected(false);
        send.setDisable(!update.maySend(false));
    }

    private void confirmed() {
        update.command().ifPresentOrElse(this::send, () -> open("The sale has changed, so check the list again"));
    }

    private void send(SaleWord command) {
        String counts = update.plan()
                .map(plan -> plan.added() + " added, " + plan.changed() + " changed")
                .orElseThrow();
        desk.house()
                .say(sale.info().saleId(), command)
                .whenCompleteAsync(
                        (result, failure) -> desk.notify(
                                failure == null && result.accepted()
                                        ? Notice.of("Lot list updated", counts)
                                        : Notice.warning(
                                                        "The command failed",
                                                        failure == null ? result.reason() : Failures.message(failure))
                                                .causedBy(failure)),
                        desk.ui());
    }

    /** A row that has room for one line per detail. */
    private final class ChangeRow extends TableRow<LotChange> {
        @Override
        protected double computePrefHeight(double width) {
            int lines = getItem() == null ? 1 : Math.max(1, getItem().details().size());
            return (ROW_PADDING_EM + lines * LINE_EM) * desk.letters().get();
        }
    }
}
