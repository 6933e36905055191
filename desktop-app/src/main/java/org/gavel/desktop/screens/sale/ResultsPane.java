package org.gavel.desktop.screens.sale;

import java.nio.file.Files;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.FileSaver;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.node.catalogue.results.BillsPage;
import org.gavel.node.catalogue.results.Results;
import org.gavel.node.catalogue.results.ResultsFile;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.text.PlainText;

/**
 * Shows a sale's results by lot, bidder or seller, including while it runs, and exports them as a spreadsheet or as
 * printable bills.
 */
final class ResultsPane extends VBox implements SaleTab {
    /** The columns that are aligned to the right. */
    private static final Set<String> NUMBERS = Set.of("Price", "To pay", "Sold", "Not sold", "Total", "Bids");

    /** The ways to group the results. */
    enum By {
        LOT("By lot", List.of("Lot", "Title", "Price", "To pay", "Bidder", "Seller")) {
            @Override
            List<List<String>> rows(Results results, SaleInfo sale) {
                List<List<String>> rows = new ArrayList<>();
                results.sold()
                        .forEach(one -> rows.add(List.of(
                                one.itemId(),
                                one.title(),
                                amount(sale, one.priceCents()),
                                amount(sale, one.owedCents()),
                                one.bidder(),
                                one.seller())));
                results.unsold()
                        .forEach(one -> rows.add(List.of(
                                one.itemId(),
                                one.title(),
                                "",
                                "",
                                "not sold" + (one.reason().isEmpty() ? "" : ": " + one.reason()),
                                one.seller())));
                return rows;
            }
        },
        BIDDER("By bidder", List.of("Bidder", "Lots", "To pay")) {
            @Override
            List<List<String>> rows(Results results, SaleInfo sale) {
                return results.bills().stream()
                        .map(bill -> List.of(
                                bill.bidder(),
                                String.join(
                                        ", ",
                                        bill.purchases().stream()
                                                .map(Results.Purchase::itemId)
                                                .toList()),
                                amount(sale, bill.owedCents())))
                        .toList();
            }
        },
        SELLER("By seller", List.of("Seller", "Sold", "Not sold", "Total")) {
            @Override
            List<List<String>> rows(Results results, SaleInfo sale) {
                return results.proceeds().stream()
                        .map(one -> List.of(
                                one.seller(),
                                Integer.toString(one.sold()),
                                Integer.toString(one.unsold()),
                                amount(sale, one.priceCents())))
                        .toList();
            }
        },
        /** Lists every paddle, including those that bought nothing, for the check-out desk. */
        PADDLE("Paddles", List.of("Paddle", "Name", "Bids")) {
            @Override
            List<List<String>> rows(Results results, SaleInfo sale) {
                return sale.bidders().stream()
                        .sorted(Comparator.comparingInt(BidderInfo::paddle))
                        .map(one -> List.of(
                                Integer.toString(one.paddle()), PlainText.line(one.name()), Long.toString(one.bids())))
                        .toList();
            }
        };

        private final String title;
        private final List<String> columns;

        By(String title, List<String> columns) {
            this.title = title;
            this.columns = columns;
        }

        abstract List<List<String>> rows(Results results, SaleInfo sale);

        @Override
        public String toString() {
            return title;
        }
    }

    private static final String NOT_SAVED = "Not saved";

    private final Desk desk;
    private final ChoiceBox<By> by = new ChoiceBox<>();
    private final TableView<List<String>> table = new TableView<>();
    private final Label sum = new Label();
    private final Label placeholder = new Label("Nothing has been sold yet.");
    private SaleModel sale;
    private long shownSeq = -1;

    ResultsPane(Desk desk) {
        super();
        this.desk = desk;
        getStyleClass().add("board-side");
        by.setId(Ids.Sale.RESULTS_BY);
        by.getItems().setAll(By.values());
        by.setValue(By.LOT);
        by.setAccessibleText("Group the results");
        by.valueProperty().addListener((property, was, now) -> columns(now));
        by.setMinWidth(USE_PREF_SIZE);
        sum.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(sum, Priority.ALWAYS);
        table.setId(Ids.Sale.RESULTS);
        table.setPlaceholder(placeholder);
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        VBox.setVgrow(table, Priority.ALWAYS);
        HBox row = new HBox(
                by,
                sum,
                button("Save spreadsheet…", Ids.Sale.SAVE, this::spreadsheet),
                button("Save bills…", Ids.Sale.BILLS, this::bills));
        row.setAlignment(Pos.CENTER_LEFT);
        row.getStyleClass().add("row");
        getChildren().addAll(row, table);
        columns(By.LOT);
    }

    private static Button button(String text, String id, Runnable action) {
        Button button = new Button(text);
        button.setId(id);
        button.setMinWidth(USE_PREF_SIZE);
        button.setOnAction(event -> action.run());
        return button;
    }

    private void columns(By now) {
        table.getColumns().clear();
        for (int i = 0; i < now.columns.size(); i++) {
            table.getColumns().add(column(now.columns.get(i), i));
        }
        shownSeq = -1;
        refresh();
    }

    private static TableColumn<List<String>, String> column(String name, int index) {
        TableColumn<List<String>, String> column = new TableColumn<>(name);
        Function<List<String>, String> text = row -> index < row.size() ? row.get(index) : "";
        column.setCellValueFactory(cell -> new ReadOnlyStringWrapper(text.apply(cell.getValue())));
        column.setSortable(false);
        if (NUMBERS.contains(name)) {
            column.getStyleClass().add("number");
        }
        column.setPrefWidth(name.equals("Title") ? 260 : 90);
        return column;
    }

    @Override
    public void show(SaleModel now) {
        sale = now;
        refresh();
    }

    private void refresh() {
        if (sale != null && sale.info().seq() != shownSeq) {
            shownSeq = sale.info().seq();
            Results results = Results.of(sale.info());
            table.getItems().setAll(by.getValue().rows(results, sale.info()));
            long owed = results.sold().stream()
                    .mapToLong(Results.Purchase::owedCents)
                    .sum();
            sum.setText(sale.soldSummary()
                    + (owed == sale.soldCents()
                            ? ""
                            : ", with premiums " + sale.money().format(owed)));
        }
    }

    private void spreadsheet() {
        FileSaver.ask(
                desk,
                "Save the results",
                sale.info().saleId() + ".xlsx",
                NOT_SAVED,
                file -> {
                    ResultsFile.write(file, Results.of(sale.info()), Locale.getDefault(Locale.Category.FORMAT));
                    return Notice.of("Saved", file.toString());
                },
                new FileChooser.ExtensionFilter("Excel, LibreOffice, Google Sheets", "*.xlsx"),
                new FileChooser.ExtensionFilter("CSV (this computer's regional format)", "*.csv"));
    }

    private void bills() {
        FileSaver.ask(
                desk,
                "Save the bills",
                sale.info().saleId() + ".html",
                NOT_SAVED,
                file -> {
                    Files.writeString(
                            file,
                            BillsPage.html(Results.of(sale.info()), sale.info().title(), LocalDate.now()));
                    return Notice.of("Saved", file + ". Open it in a browser to print one page per buyer.");
                },
                new FileChooser.ExtensionFilter("Web page", "*.html"));
    }

    @Override
    public void focus() {
        table.requestFocus();
    }

    private static String amount(SaleInfo sale, long cents) {
        return new MoneyFormat(sale.currency()).format(cents);
    }
}
