package org.gavel.desktop.screens.ledger;

import java.util.List;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.text.Font;
import javafx.scene.text.Text;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.ui.ReadingOrder;

/** Builds and fills tables whose cells are plain text. */
public final class PlainTables {
    private static final String NUMBER = "number";
    private static final double DIGIT_PX = 8;
    private static final double PADDING_PX = 20;
    private static final double ROW_GAP_PX = 6;
    /** The size of a heading at the usual text size. */
    private static final double HEADING_PX = 12;
    /** A column that asks for this width holds names or titles, and keeps room for a long word. */
    private static final double PROSE_FROM_PX = 150;

    private static final double WORD_PX = 100;
    /** The key of the property that says how many times larger than usual a table's text is. */
    private static final String TEXT_SCALE = "text-scale";

    private PlainTables() {}

    /**
     * Adds a column whose texts wrap. The columns share the table's width in the proportion of their {@code widthPx}.
     */
    public static <T> TableColumn<T, String> column(
            TableView<T> table, String name, double widthPx, Function<T, String> text) {
        TableColumn<T, String> column = new TableColumn<>(name);
        column.setCellValueFactory(
                cell -> new ReadOnlyStringWrapper(ReadingOrder.leftToRight(text.apply(cell.getValue()))));
        column.setSortable(false);
        column.setReorderable(false);
        column.setPrefWidth(widthPx);
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_ALL_COLUMNS);
        column.setCellFactory(PlainTables::wrappingCell);
        table.getColumns().add(column);
        if (table.getProperties().putIfAbsent(TEXT_SCALE, 1.0) == null) {
            // An empty table has no cells that could tell the size of its text.
            table.widthProperty()
                    .addListener(change -> rescale(table, headingFont(table).getSize() / HEADING_PX));
        }
        return column;
    }

    private static <T> TableCell<T, String> wrappingCell(TableColumn<T, String> column) {
        TableCell<T, String> cell = new TableCell<>() {
            @Override
            protected double computePrefHeight(double width) {
                return super.computePrefHeight(column.getWidth()) + ROW_GAP_PX;
            }
        };
        cell.setWrapText(true);
        cell.textProperty().bind(cell.itemProperty());
        return cell;
    }

    /** Adds a column that is aligned to the right and never becomes narrower, because a cut amount is misread. */
    public static <T> void numberColumn(TableView<T> table, String name, double widthPx, Function<T, String> text) {
        TableColumn<T, String> column = column(table, name, widthPx, text);
        column.getStyleClass().add(NUMBER);
        column.setMinWidth(widthPx);
        column.setCellFactory(same -> {
            TableCell<T, String> cell = wrappingCell(column);
            cell.fontProperty()
                    .addListener((property, before, font) -> rescale(table, font.getSize() / Preferences.FONT_PX));
            return cell;
        });
    }

    /** Fits new columns into a table that is already on show, which the table itself does only when it is resized. */
    public static void fitColumns(TableView<?> table) {
        table.setColumnResizePolicy(TableView.UNCONSTRAINED_RESIZE_POLICY);
        if (hasRoom(table)) {
            table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_ALL_COLUMNS);
        }
    }

    /** A table without room for its columns scrolls sideways. */
    private static boolean hasRoom(TableView<?> table) {
        double neededPx = table.getColumns().stream()
                .mapToDouble(TableColumn::getMinWidth)
                .sum();
        return table.getWidth() == 0
                || neededPx <= table.getWidth() - table.snappedLeftInset() - table.snappedRightInset();
    }

    private static Font headingFont(TableView<?> table) {
        return table.lookup(".column-header .label") instanceof Label heading
                ? heading.getFont()
                : Font.font(HEADING_PX);
    }

    private static void rescale(TableView<?> table, double scale) {
        table.getProperties().put(TEXT_SCALE, Math.max(1, scale));
        setMinWidths(table);
    }

    /** Keeps room for headings, amounts and words. */
    private static <T> void setMinWidths(TableView<T> table) {
        double scale = (double) table.getProperties().getOrDefault(TEXT_SCALE, 1.0);
        Font font = new Font(headingFont(table).getName(), HEADING_PX);
        boolean changed = false;
        for (TableColumn<T, ?> column : table.getColumns()) {
            Text heading = new Text(column.getText());
            heading.setFont(font);
            double widthPx =
                    Math.ceil(scale * Math.max(heading.getLayoutBounds().getWidth() + PADDING_PX, contentPx(column)));
            changed |= widthPx != column.getMinWidth();
            column.setMinWidth(widthPx);
        }
        boolean scrolls = table.getColumnResizePolicy() == TableView.UNCONSTRAINED_RESIZE_POLICY;
        if (changed || scrolls == hasRoom(table)) {
            fitColumns(table);
        }
    }

    private static <T> double contentPx(TableColumn<T, ?> column) {
        if (!column.getStyleClass().contains(NUMBER)) {
            return column.getPrefWidth() >= PROSE_FROM_PX ? WORD_PX : 0;
        }
        int chars = column.getTableView().getItems().stream()
                .mapToInt(row -> column.getCellData(row).toString().length())
                .max()
                .orElse(0);
        return Math.max(column.getPrefWidth(), chars * DIGIT_PX + PADDING_PX);
    }

    /** Replaces the rows if they differ, and keeps the selection on the row with the same key. */
    public static <T> void fill(TableView<T> table, List<T> rows, Function<T, ?> key) {
        if (table.getItems().equals(rows)) {
            return;
        }
        T selected = table.getSelectionModel().getSelectedItem();
        table.getItems().setAll(rows);
        setMinWidths(table);
        table.getSelectionModel().clearSelection();
        if (selected != null) {
            rows.stream()
                    .filter(row -> key.apply(row).equals(key.apply(selected)))
                    .findFirst()
                    .ifPresent(table.getSelectionModel()::select);
        }
    }
}
