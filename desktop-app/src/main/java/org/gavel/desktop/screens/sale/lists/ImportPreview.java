package org.gavel.desktop.screens.sale.lists;

import java.util.List;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.lists.ListQuestion;
import org.gavel.node.lists.LoneTitles;
import org.gavel.node.lists.Reading;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/**
 * Shows how a lot list was read and lets the user change it. One view has the file's rows, and the other has the
 * result, which the owner supplies: the lots of a new sale, or the changes to a running one.
 */
final class ImportPreview extends VBox {
    private static final List<String> NUMBER_FORMATS =
            List.of("Detect number format", "Numbers like 1.250,00", "Numbers like 1,250.00");
    /** The decimal mark of each number format. */
    private static final String DECIMAL_MARKS = "\0,.";

    private static final double DETAILS_EM_MAX = 5;

    private final ImportModel model;
    private final FileTable rows;
    private final TableView<?> result;

    @FXML
    private Node bar;

    @FXML
    private ToggleButton showFile;

    @FXML
    private ToggleButton showResult;

    @FXML
    private Label fileName;

    @FXML
    private Label sheetLabel;

    @FXML
    private ChoiceBox<String> sheets;

    @FXML
    private ChoiceBox<String> decimals;

    @FXML
    private EncodingChoice encodings;

    @FXML
    private Node callout;

    @FXML
    private Label status;

    @FXML
    private FontIcon statusIcon;

    @FXML
    private ScrollPane detailScroll;

    @FXML
    private Label details;

    @FXML
    private Button confirm;

    @FXML
    private Button asLots;

    @FXML
    private Button asHeadings;

    @FXML
    private Button again;

    @FXML
    private StackPane tables;

    @FXML
    private Node empty;

    private boolean resultWanted;
    /** True while the drop-downs are filled from the model, which must not count as the user's choice. */
    private boolean filling;

    /** @param resultName the label of the view that shows {@code result} */
    ImportPreview(ImportModel model, double emPx, String resultName, TableView<?> result) {
        this.model = model;
        this.result = result;
        Fxml.loadInto(this, "import-preview.fxml");
        rows = new FileTable(model, emPx);
        result.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        tables.getChildren().addAll(rows, result);
        showResult.setText(resultName);
        showFile.setOnAction(event -> preferResult(false));
        showResult.setOnAction(event -> preferResult(true));
        confirm.setOnAction(event -> model.confirm());
        asLots.setOnAction(event -> model.choose(LoneTitles.LOTS));
        asHeadings.setOnAction(event -> model.choose(LoneTitles.HEADINGS));
        again.setOnAction(event -> model.readAgain());
        decimals.getItems().setAll(NUMBER_FORMATS);
        decimals.valueProperty().addListener((property, was, now) -> {
            if (!filling) {
                model.chooseDecimalMark(DECIMAL_MARKS.charAt(NUMBER_FORMATS.indexOf(now)));
            }
        });
        encodings.valueProperty().addListener((property, was, now) -> {
            if (!filling) {
                model.chooseEncoding(now);
            }
        });
        sheets.valueProperty().addListener((property, was, now) -> {
            if (!filling) {
                model.chooseSheet(now);
            }
        });
        detailScroll.prefViewportHeightProperty().bind(Bindings.min(details.heightProperty(), DETAILS_EM_MAX * emPx));
    }

    /** Adds a column of text to a table of results. */
    static <T> TableColumn<T, String> addColumn(
            TableView<T> table, String name, double width, Function<T, String> text) {
        TableColumn<T, String> column = new TableColumn<>(name);
        column.setCellValueFactory(cell -> new ReadOnlyStringWrapper(text.apply(cell.getValue())));
        column.setSortable(false);
        column.setPrefWidth(width);
        table.getColumns().add(column);
        return column;
    }

    /** Chooses the view for a usable list. A list with a mistake or a question always shows its rows. */
    void preferResult(boolean wanted) {
        resultWanted = wanted;
        showView();
    }

    /**
     * Shows the model.
     *
     * @param summary describes the result if the list is usable
     * @param notes what the owner has to add about the result
     */
    void show(String summary, List<String> notes) {
        boolean hasFile = model.file() != null;
        Visibility.show(hasFile, bar);
        fileName.setText(model.fileName());
        if (!model.isReading()) {
            fillChoices(model.reading());
        }
        rows.show();
        showView();
        showStatus(summary, notes);
    }

    /** Replaces the summary by the reason why the owner cannot use the list. */
    void showRefusal(String reason) {
        Visibility.show(true, again);
        status("bad", Feather.ALERT_CIRCLE, reason, List.of());
    }

    private void fillChoices(Reading reading) {
        filling = true;
        if (!sheets.getItems().equals(reading.sheets())) {
            sheets.getItems().setAll(reading.sheets());
        }
        sheets.setValue(reading.sheet());
        Visibility.show(reading.sheets().size() > 1, sheetLabel, sheets);
        model.encoding().ifPresent(encodings::select);
        Visibility.show(model.encoding().isPresent(), encodings);
        decimals.setValue(NUMBER_FORMATS.get(DECIMAL_MARKS.indexOf(model.decimalMark())));
        filling = false;
    }

    private void showView() {
        boolean usable = model.list().isPresent();
        boolean resultShown = usable && (resultWanted || model.file() == null);
        showResult.setDisable(!usable);
        (resultShown ? showResult : showFile).setSelected(true);
        Visibility.show(resultShown, result);
        Visibility.show(!resultShown && model.file() != null, rows);
        Visibility.show(!usable && model.file() == null, empty);
    }

    private void showStatus(String summary, List<String> notes) {
        List<String> errors = model.errors();
        boolean asking = !model.isReading() && model.question().isPresent();
        boolean aboutRows = model.asksAbout(ListQuestion.Topic.LONE_TITLES);
        Visibility.show(asking && !aboutRows, confirm);
        Visibility.show(aboutRows, asLots, asHeadings);
        Visibility.show(aboutRows || !model.isReading() && !errors.isEmpty() && model.file() != null, again);
        Visibility.show(model.file() != null || model.list().isPresent() || !errors.isEmpty(), callout);
        if (model.isReading()) {
            status("plain", Feather.LOADER, "Reading the list…", List.of());
        } else if (aboutRows) {
            String how = "If some are lots and some are headings, give the lots start prices in the file.";
            status("warning", Feather.HELP_CIRCLE, model.question().orElseThrow(), List.of(how));
        } else if (asking) {
            boolean aboutSheet = model.asksAbout(ListQuestion.Topic.SHEET);
            confirm.setText(aboutSheet ? "Use this sheet" : "Use the columns as shown");
            String how = aboutSheet ? "Choose the sheet above" : "Change a marked drop-down";
            status("warning", Feather.HELP_CIRCLE, model.question().orElseThrow(), List.of(how + ", or confirm."));
        } else if (errors.isEmpty()) {
            status("good", Feather.CHECK_CIRCLE, summary, notes);
        } else {
            status("bad", Feather.ALERT_CIRCLE, errors.get(0), errors.subList(1, errors.size()));
        }
    }

    private void status(String style, Feather icon, String headline, List<String> lines) {
        callout.getStyleClass().setAll("callout", style);
        statusIcon.setIconCode(icon);
        status.setText(headline);
        details.setText(String.join("\n", lines));
        Visibility.show(!lines.isEmpty(), detailScroll);
    }
}
