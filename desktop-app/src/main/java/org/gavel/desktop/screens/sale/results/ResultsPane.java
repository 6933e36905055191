package org.gavel.desktop.screens.sale.results;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.screens.bidform.BiddingStyles;
import org.gavel.desktop.screens.ledger.LedgerFiles;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.screens.ledger.PlainTables;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.SaleTab;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;

/**
 * Shows a sale's results by lot, bidder or seller, including while it runs. The clerk corrects a lot from here, and
 * saves the results and the bills of the whole event.
 */
public final class ResultsPane extends VBox implements SaleTab {
    static final String CORRECT = "results-correct-lot";
    /** The columns that are aligned to the right. */
    private static final Set<String> NUMBERS = Set.of("Price", "To pay", "Sold", "Not sold", "Total", "Bids");

    private static final Map<String, Integer> WIDTHS_PX =
            Map.of("Lot", 50, "Title", 200, "Before correction", 190, "Seller", 90);
    private static final int TEXT_PX = 160;
    private static final int NUMBER_PX = 95;
    private static final double GAP_PX = 8;

    private final Desk desk;
    private final LedgerModel source;
    private final ChoiceBox<ResultsView> by = new ChoiceBox<>();
    private final TableView<List<String>> table = new TableView<>();
    private final Label sum = new Label();
    private final Label trouble = Labels.wrapping("", "callout", "warning");
    private final Label placeholder = new Label();
    private final Label hint = Labels.of("Select a sold lot to correct it.", "subtle");
    private final HBox saving = new HBox(GAP_PX);
    private final FlowPane actions = new FlowPane(GAP_PX, GAP_PX);
    /** The buttons that correct the selected lot, each with the lots to which it applies. */
    private final Map<Button, Predicate<ResultRow>> corrections = new LinkedHashMap<>();

    private final Button paper = button("Enter paper bids…", "results-paper-bids", this::enterPaperBids);
    private Button checkout;
    private SaleModel sale;
    private long shownSeq = -1;

    public ResultsPane(Desk desk) {
        super();
        this.desk = desk;
        source = new LedgerModel(desk::house, desk.ui(), this::refresh);
        getStyleClass().add("board-side");
        trouble.setMaxWidth(Double.MAX_VALUE);
        table.setId(Ids.Sale.RESULTS);
        table.setPlaceholder(placeholder);
        table.getSelectionModel().selectedItemProperty().addListener((property, was, now) -> enableCorrections());
        VBox.setVgrow(table, Priority.ALWAYS);
        buildCorrections();
        // Notices would cover buttons below the table.
        getChildren().addAll(head(), trouble, actions, table);
        columns(ResultsView.LOT);
    }

    private HBox head() {
        by.setId(Ids.Sale.RESULTS_BY);
        by.getItems().setAll(ResultsView.values());
        by.setValue(ResultsView.LOT);
        by.setAccessibleText("Group the results");
        by.valueProperty().addListener((property, was, now) -> columns(now));
        by.setMinWidth(USE_PREF_SIZE);
        sum.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(sum, Priority.ALWAYS);
        LedgerFiles files = new LedgerFiles(desk);
        saving.getChildren()
                .addAll(
                        button("Save spreadsheet…", Ids.Sale.SAVE, files::results),
                        button("Save bills…", Ids.Sale.BILLS, () -> files.allBills(source.ledger())));
        checkout = button("Checkout", "results-checkout", () -> desk.open(ScreenId.CHECKOUT));
        HBox row = new HBox(by, sum, saving, checkout);
        row.setAlignment(Pos.CENTER_LEFT);
        row.getStyleClass().add("row");
        return row;
    }

    private void buildCorrections() {
        LotCorrections dialogs = new LotCorrections(desk, source);
        Button correct = correction("Correct paddle or price…", CORRECT, row -> true, dialogs::correct);
        correction("Void…", "results-void-lot", ResultRow::isSold, dialogs::voidSale);
        correction(
                "Sell to the runner-up…",
                "results-runner-up-lot",
                row -> !source.ledger().hasFixedPrice(row),
                dialogs::sellToRunnerUp);
        correction(
                "Put up again…",
                "results-reoffer-lot",
                row -> !sale.isOver() && !source.ledger().hasFixedPrice(row),
                dialogs::putUpAgain);
        actions.getChildren().addAll(paper, hint);
        actions.setMinHeight(USE_PREF_SIZE);
        table.setOnKeyPressed(pressed -> {
            if (pressed.getCode() == KeyCode.ENTER) {
                correct.fire();
                pressed.consume();
            }
        });
        table.setRowFactory(any -> {
            TableRow<List<String>> row = new TableRow<>();
            row.setOnMouseClicked(clicked -> {
                if (clicked.getClickCount() == 2 && !row.isEmpty()) {
                    correct.fire();
                }
            });
            return row;
        });
    }

    private void enterPaperBids() {
        PaperBidsDialog.show(desk, source, sale::info, "");
    }

    private Button correction(String text, String id, Predicate<ResultRow> applies, Consumer<ResultRow> ask) {
        Button button = button(text, id, () -> ask.accept(selectedLot()));
        corrections.put(button, applies);
        actions.getChildren().add(button);
        return button;
    }

    private static Button button(String text, String id, Runnable action) {
        Button button = new Button(text);
        button.setId(id);
        button.setMinWidth(USE_PREF_SIZE);
        button.setOnAction(event -> action.run());
        return button;
    }

    private void columns(ResultsView view) {
        table.getItems().clear();
        table.getColumns().clear();
        for (String name : view.columns()) {
            int index = view.columns().indexOf(name);
            if (NUMBERS.contains(name)) {
                PlainTables.numberColumn(table, name, NUMBER_PX, row -> row.get(index));
            } else {
                PlainTables.column(table, name, WIDTHS_PX.getOrDefault(name, TEXT_PX), row -> row.get(index));
            }
        }
        PlainTables.fitColumns(table);
        refresh();
    }

    @Override
    public void show(SaleModel now) {
        if (now != sale) {
            sale = now;
            source.reset();
        } else if (now.info().position().seq() != shownSeq) {
            source.reload();
            refresh();
        }
        shownSeq = now.info().position().seq();
        source.poll(desk.view().get().nowMs());
    }

    private boolean isKnown() {
        return sale != null
                && source.ledger().sales().stream()
                        .anyMatch(one -> one.saleId().equals(sale.info().saleId()));
    }

    private void refresh() {
        Ledger ledger = source.ledger();
        boolean known = isKnown();
        if (known) {
            sale.ledger(ledger);
        }
        PlainTables.fill(table, known ? by.getValue().rows(ledger, sale.info()) : List.of(), row -> row.get(0));
        BiddingStyles.set(checkout, "button", known && sale.isOver() ? "accent" : "plain");
        sum.setText(known ? ResultsView.summary(ledger, sale.info()) : "");
        placeholder.setText(
                known && ledger.gapsOf(sale.info().saleId()).isEmpty()
                        ? "Nothing has been sold yet."
                        : "Waiting for the results…");
        saving.setDisable(!known);
        Visibility.show(known && sale.info().way() != SaleWay.LIVE, paper);
        String gaps = known ? String.join(" ", ledger.gapsOf(sale.info().saleId())) : "";
        trouble.setText(source.trouble().isEmpty() ? gaps : source.trouble());
        Visibility.show(!trouble.getText().isEmpty(), trouble);
        Visibility.show(by.getValue() == ResultsView.LOT && !desk.readOnly(), actions);
        enableCorrections();
    }

    /** Returns the selected lot if it was knocked down, and otherwise null. */
    private ResultRow selectedLot() {
        List<String> cells = table.getSelectionModel().getSelectedItem();
        if (cells == null || by.getValue() != ResultsView.LOT || !isKnown()) {
            return null;
        }
        ResultRow row = source.ledger().row(sale.info().saleId(), cells.get(0));
        return source.ledger().changes().isCorrectable(row) ? row : null;
    }

    private void enableCorrections() {
        ResultRow row = selectedLot();
        hint.setVisible(row == null);
        corrections.forEach(
                (button, applies) -> button.setDisable(row == null || desk.readOnly() || !applies.test(row)));
    }

    @Override
    public void focus() {
        table.requestFocus();
    }
}
