package org.gavel.desktop.screens.ledger;

import java.util.List;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.ui.ReadingOrder;

/** Builds and fills tables whose cells are plain text. */
public final class PlainTables {
    private static final String NUMBER = "number";
    /** The key of the property that says how many times larger than usual a table's text is. */
    private static final String TEXT_SCALE = "text-scale";

    private static final double DIGIT_PX = 8;
    private static final double PADDING_PX = 20;
    private static final double ROW_GAP_PX = 6;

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
            cell.fontProperty().addListener((property, before, font) -> {
                table.getProperties().put(TEXT_SCALE, Math.max(1, font.getSize() / Preferences.FONT_PX));
                widenNumbers(table);
            });
            return cell;
        });
    }

    /** Fits new columns into a table that is already on show, which the table itself does only when it is resized. */
    public static void fitColumns(TableView<?> table) {
        table.setColumnResizePolicy(TableView.UNCONSTRAINED_RESIZE_POLICY);
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_ALL_COLUMNS);
    }

    private static <T> void widenNumbers(TableView<T> table) {
        for (TableColumn<T, ?> column : table.getColumns()) {
            if (column.getStyleClass().contains(NUMBER)) {
                int chars = table.getItems().stream()
                        .mapToInt(row -> column.getCellData(row).toString().length())
                        .max()
                        .orElse(0);
                double widthPx = (chars * DIGIT_PX + PADDING_PX)
                        * (double) table.getProperties().getOrDefault(TEXT_SCALE, 1.0);
                if (widthPx > column.getMinWidth()) {
                    column.setMinWidth(widthPx);
                    fitColumns(table);
                }
            }
        }
    }

    /** Replaces the rows if they differ, and keeps the selection on the row with the same key. */
    public static <T> void fill(TableView<T> table, List<T> rows, Function<T, ?> key) {
        if (table.getItems().equals(rows)) {
            return;
        }
        T selected = table.getSelectionModel().getSelectedItem();
        table.getItems().setAll(rows);
        widenNumbers(table);
        table.getSelectionModel().clearSelection();
        if (selected != null) {
            rows.stream()
                    .filter(row -> key.apply(row).equals(key.apply(selected)))
                    .findFirst()
                    .ifPresent(table.getSelectionModel()::select);
        }
    }
}
