package org.gavel.desktop.screens.bidform;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.ListChangeListener;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import org.gavel.desktop.ui.FittingColumns;

/** A table of auctions or lots. A change to one item updates only its row, and the selection stays on its item. */
public abstract class ListingTable<T> extends TableView<T> {
    /** The number of rows that stay visible above a row that is scrolled to. */
    private static final int BEFORE = 3;
    /** A longer text may be cut off, so it has a tooltip. */
    private static final int SHORT_CHARS = 9;

    protected final FittingColumns<T> columns;
    private final Function<T, String> key;
    /** The cells in use. The references are weak because the table discards cells without notice. */
    private final Set<Cell> cells = Collections.newSetFromMap(new WeakHashMap<>());

    /** The table scrolls only when the selection moves to another item without a click or a key. */
    private String selectedKey = "";

    private boolean refreshing;

    /**
     * @param onSelected receives the key of the item that the user selects
     * @param spared the columns that may be hidden, because the detail panel shows the same
     */
    protected ListingTable(Function<T, String> key, Consumer<String> onSelected, int... spared) {
        this.key = key;
        columns = new FittingColumns<>(this, spared);
        setRowFactory(table -> new Row());
        // When a hidden column returns, its cells are drawn above their rows until the table is refreshed.
        getVisibleLeafColumns().addListener((ListChangeListener<TableColumn<T, ?>>) change -> refresh());
        getSelectionModel().selectedItemProperty().addListener((property, was, now) -> {
            if (now != null && !refreshing) {
                selectedKey = key.apply(now);
                onSelected.accept(selectedKey);
            }
        });
    }

    protected abstract Mine mine(T item);

    /** Returns the style class of an item's row: open, to-come, running, electing or over. */
    protected abstract String style(T item);

    /** Returns the text for a screen reader, without the user's part. */
    protected abstract String spoken(T item);

    /** @param style the style class of the column's cells */
    protected final void add(String name, double widthEm, String style, Function<T, String> text) {
        add(name, widthEm, () -> new TextCell(style, text));
    }

    protected final void add(String name, double widthEm, Supplier<Cell> cell) {
        TableColumn<T, T> column = new TableColumn<>(name);
        column.setCellValueFactory(features -> new ReadOnlyObjectWrapper<>(features.getValue()));
        column.setCellFactory(any -> cell.get());
        columns.add(column, widthEm);
    }

    public final void setFontSize(double fontPx) {
        columns.dress(fontPx);
    }

    /** Shows these items, and selects the one with this key. */
    public void show(List<T> items, String selected) {
        refreshing = true;
        columns.show(items);
        T item = items.stream()
                .filter(one -> key.apply(one).equals(selected))
                .findFirst()
                .orElse(null);
        if (item == null) {
            getSelectionModel().clearSelection();
        } else if (!item.equals(getSelectionModel().getSelectedItem())) {
            getSelectionModel().select(item);
            if (!selected.equals(selectedKey)) {
                scrollTo(Math.max(0, items.indexOf(item) - BEFORE));
            }
        }
        selectedKey = item == null ? "" : selected;
        refreshing = false;
        cells.stream().filter(cell -> cell.getScene() != null).forEach(Cell::refresh);
    }

    /** A cell that is redrawn on every tick, because clocks change. */
    protected abstract class Cell extends TableCell<T, T> {
        protected Cell() {
            cells.add(this);
        }

        @Override
        protected final void updateItem(T item, boolean empty) {
            super.updateItem(item, empty);
            refresh();
        }

        private void refresh() {
            if (isEmpty() || getItem() == null) {
                setText(null);
                setGraphic(null);
                setTooltip(null);
            } else {
                draw(getItem());
            }
        }

        protected abstract void draw(T item);
    }

    private final class TextCell extends Cell {
        private final Function<T, String> text;

        TextCell(String style, Function<T, String> text) {
            this.text = text;
            getStyleClass().add(style);
        }

        @Override
        protected void draw(T item) {
            String now = text.apply(item);
            if (!now.equals(getText())) {
                setText(now);
                setTooltip(now.length() > SHORT_CHARS ? new Tooltip(now) : null);
            }
        }
    }

    private final class Row extends TableRow<T> {
        @Override
        protected void updateItem(T item, boolean empty) {
            super.updateItem(item, empty);
            getStyleClass().removeAll("open", "to-come", "running", "electing", "over", "leading", "outbid");
            if (empty || item == null) {
                setAccessibleText(null);
                return;
            }
            Mine mine = mine(item);
            getStyleClass().add(style(item));
            if (mine.isGood() || mine.isBad()) {
                getStyleClass().add(mine.isGood() ? "leading" : "outbid");
            }
            setAccessibleText(spoken(item) + (mine == Mine.NOTHING ? "" : ", " + mine.label()));
        }
    }
}
