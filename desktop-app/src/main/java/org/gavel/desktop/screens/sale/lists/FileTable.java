package org.gavel.desktop.screens.sale.lists;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.css.PseudoClass;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import org.gavel.desktop.ui.Labels;
import org.gavel.node.lists.Meaning;
import org.gavel.node.lists.Reading;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.text.PlainText;

/** The rows of a list's file, with a drop-down for the meaning of each column and a mark on each mistake. */
final class FileTable extends TableView<Row> {
    private static final PseudoClass MISTAKE = PseudoClass.getPseudoClass("mistake");
    private static final PseudoClass LEFT_OUT = PseudoClass.getPseudoClass("left-out");
    private static final double NUMBER_EM = 3.5;
    private static final double COLUMN_EM_MIN = 9;
    private static final double COLUMN_EM_MAX = 17;
    private static final double CHARACTER_EM = 0.55;

    private final ImportModel model;
    private final double emPx;
    private final Map<String, ChoiceBox<Meaning>> choices = new HashMap<>();
    private Reading shown = Reading.NONE;

    FileTable(ImportModel model, double emPx) {
        this.model = model;
        this.emPx = emPx;
        setId("import-rows");
        getStyleClass().add("file-rows");
        setFocusTraversable(false); // Tab visits the drop-downs instead.
        setPlaceholder(Labels.of("There are no rows to show.", "subtle"));
    }

    /** Shows the model. The columns are kept while the file stays the same, so that a drop-down keeps the focus. */
    void show() {
        Reading reading = model.reading();
        boolean fresh = reading != shown;
        boolean sameColumns = headings(reading).equals(headings(shown));
        shown = reading;
        if (!sameColumns) {
            choices.clear();
            getColumns().setAll(List.of(rowNumbers()));
            reading.columns().forEach(column -> getColumns().add(column(column)));
        }
        for (int i = 0; i < reading.columns().size(); i++) {
            Reading.Column column = reading.columns().get(i);
            choices.get(column.letter()).setValue(model.meaning(column));
            List<String> styles = getColumns().get(i + 1).getStyleClass();
            styles.removeAll(List.of("unused", "asked"));
            if (model.meaning(column) == Meaning.IGNORE) {
                styles.add("unused");
            }
            if (model.askedLetters().contains(column.letter())) {
                styles.add("asked");
            }
        }
        if (fresh) {
            getItems().setAll(reading.rows());
            refresh();
            IntStream.range(0, getItems().size())
                    .filter(i -> hasMistake(getItems().get(i)))
                    .findFirst()
                    .ifPresent(i -> scrollTo(Math.max(0, i - 2)));
        }
    }

    private boolean hasMistake(Row row) {
        return shown.columns().stream().anyMatch(column -> model.mistakeAt(row.number(), column.letter())
                .isPresent());
    }

    private static List<String> headings(Reading reading) {
        return reading.columns().stream().map(FileTable::heading).toList();
    }

    private static String heading(Reading.Column column) {
        return column.letter() + (column.header().isEmpty() ? "" : " · " + column.header());
    }

    private TableColumn<Row, String> rowNumbers() {
        TableColumn<Row, String> numbers = new TableColumn<>("Row");
        numbers.setCellValueFactory(cell ->
                new ReadOnlyStringWrapper(Integer.toString(cell.getValue().number())));
        numbers.getStyleClass().addAll("number", "row-number");
        return fixed(numbers, NUMBER_EM);
    }

    private TableColumn<Row, String> column(Reading.Column source) {
        int index = source.index();
        TableColumn<Row, String> column = new TableColumn<>();
        column.setCellValueFactory(cell -> new ReadOnlyStringWrapper(
                PlainText.joined(cell.getValue().cell(index).text())));
        column.setCellFactory(any -> new MarkedCell(source.letter()));
        Label header = Labels.of(heading(source), "caption");
        header.setTooltip(new Tooltip(header.getText()));
        VBox head = new VBox(choice(source), header);
        head.getStyleClass().add("column-head");
        column.setGraphic(head);
        int longest = shown.rows().stream()
                .mapToInt(row -> row.cell(index).text().length())
                .reduce(header.getText().length(), Math::max);
        return fixed(column, Math.max(COLUMN_EM_MIN, Math.min(COLUMN_EM_MAX, 2 + longest * CHARACTER_EM)));
    }

    private TableColumn<Row, String> fixed(TableColumn<Row, String> column, double widthEm) {
        column.setSortable(false);
        column.setReorderable(false);
        column.setPrefWidth(widthEm * emPx);
        return column;
    }

    private ChoiceBox<Meaning> choice(Reading.Column column) {
        ChoiceBox<Meaning> choice = new ChoiceBox<>();
        choice.setId("import-column-" + column.letter());
        choice.setAccessibleText("Meaning of " + column.label());
        choice.getItems().setAll(Meaning.OF_LOTS);
        choice.setConverter(new MeaningNames());
        choice.setMinWidth(0);
        choice.valueProperty().addListener((property, was, now) -> shown.columns().stream()
                .filter(current -> current.letter().equals(column.letter()) && model.meaning(current) != now)
                .findFirst()
                .ifPresent(current -> model.assign(current, now)));
        choices.put(column.letter(), choice);
        return choice;
    }

    /** Names a meaning in a drop-down. */
    private static final class MeaningNames extends StringConverter<Meaning> {
        @Override
        public String toString(Meaning meaning) {
            if (meaning == null || meaning == Meaning.IGNORE) {
                return "Leave out";
            }
            return meaning.name().charAt(0) + meaning.words().substring(1);
        }

        @Override
        public Meaning fromString(String name) {
            throw new UnsupportedOperationException("a drop-down is not editable");
        }
    }

    /** A cell that is marked if it has a mistake or if its row did not become a lot. */
    private final class MarkedCell extends TableCell<Row, String> {
        private final String letter;

        MarkedCell(String letter) {
            this.letter = letter;
        }

        @Override
        protected void updateItem(String text, boolean empty) {
            super.updateItem(text, empty);
            int row = empty ? -1 : getItems().get(getIndex()).number();
            Optional<String> mistake = model.mistakeAt(row, letter);
            setText(empty ? null : text);
            setTooltip(mistake.map(Tooltip::new).orElse(null));
            setAccessibleHelp(mistake.orElse(null));
            pseudoClassStateChanged(MISTAKE, mistake.isPresent());
            pseudoClassStateChanged(LEFT_OUT, !empty && model.isLeftOut(row));
        }

        /** Redraws the cell whenever it is reused, because equal texts in different rows may have different marks. */
        @Override
        protected boolean isItemChanged(String before, String now) {
            return true;
        }
    }
}
