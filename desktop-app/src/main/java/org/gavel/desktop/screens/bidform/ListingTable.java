package org.gavel.desktop.screens.bidform;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.ListChangeListener;
import javafx.scene.control.Button;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.FittingColumns;
import org.gavel.desktop.ui.Ids;

/**
 * The table of auctions or lots. Its rows hold only the items' keys, so a change to an item redraws what is in sight
 * and leaves the rows and the selection alone.
 */
public final class ListingTable extends TableView<String> {
    /** The number of rows that stay visible above a row that is scrolled to. */
    private static final int BEFORE = 3;
    /** A longer text may be cut off, so it has a tooltip. */
    private static final int SHORT_CHARS = 9;

    private static final String NUMBER = "number";

    private final FittingColumns<String> columns;
    private final Map<String, ItemView> items = new HashMap<>();
    /** The cells and rows in use. The references are weak because the table discards them without notice. */
    private final Set<Redrawn> drawings = Collections.newSetFromMap(new WeakHashMap<>());

    private int priceColumn;
    private double priceEm;
    /** The table scrolls only when the selection moves to another item without a click or a key. */
    private String selectedKey = "";

    private boolean refreshing;

    /** @param spared the places of the columns that may be hidden, because the detail panel shows the same */
    private ListingTable(Desk desk, String id, Consumer<String> onSelected, int... spared) {
        setId(id);
        columns = new FittingColumns<>(this, spared);
        setRowFactory(table -> new Row());
        // When a hidden column returns, its cells are drawn above their rows until the table is refreshed.
        getVisibleLeafColumns().addListener((ListChangeListener<TableColumn<String, ?>>) change -> refresh());
        getSelectionModel().selectedItemProperty().addListener((property, was, now) -> {
            if (now != null && !refreshing) {
                selectedKey = now;
                onSelected.accept(now);
            }
        });
        desk.letters().addListener((property, was, now) -> columns.dress(now.intValue()));
    }

    /** Creates the table of the board. If it is narrow, it hides the bids, then the bidder and then the time. */
    public static ListingTable ofAuctions(Desk desk, Consumer<String> onSelected) {
        ListingTable table = new ListingTable(desk, Ids.Auctions.BOARD, onSelected, 3, 2, 4);
        table.addText("Auction", 8, "words", ItemView::titleWithStock);
        table.addPrice(5.7);
        table.addText("Bidder", 4.9, "words", item -> item.listing().leader());
        table.addText("Bids", 3.4, NUMBER, item -> item.price().count());
        table.addText("Ends in", 4.9, NUMBER, item -> item.listing().state());
        table.addText("You", 5.2, "mine", item -> item.listing().mine().label());
        table.columns.dress(desk.letters().get());
        return table;
    }

    /** Creates the table of a sale. If it is narrow, it hides the stars and then the state. */
    public static ListingTable ofLots(Desk desk, Consumer<String> onSelected, Consumer<String> onStar) {
        ListingTable table = new ListingTable(desk, Ids.Sale.LOTS, onSelected, 0, 4);
        table.add("", 2, "stars", (cell, item) -> drawStar(cell, item, onStar));
        table.addText("Lot", 3.1, NUMBER, ItemView::key);
        table.columns.grow(table.getColumns().size());
        table.addText("Title", 8, "words", ItemView::titleWithStock);
        table.addPrice(5);
        table.addText("State", 4.4, "state", item -> item.listing().state());
        table.addText("You", 5.6, "mine", item -> item.listing().mine().label());
        table.columns.dress(desk.letters().get());
        return table;
    }

    /** The star never takes the focus: keyboard users press S on the selected lot. */
    private static void drawStar(Cell cell, ItemView item, Consumer<String> onStar) {
        if (cell.getGraphic() == null) {
            Button star = new Button();
            star.getStyleClass().addAll("lot-button", "star");
            star.setFocusTraversable(false);
            star.setMinWidth(USE_PREF_SIZE);
            star.setOnAction(event -> onStar.accept(cell.getItem()));
            cell.setGraphic(star);
        }
        Button star = (Button) cell.getGraphic();
        star.setText(item.listing().starred() ? "★" : "☆");
        star.setAccessibleText((item.listing().starred() ? "Remove the star from lot " : "Star lot ") + item.key());
    }

    private void addPrice(double leastEm) {
        priceColumn = getColumns().size();
        priceEm = leastEm;
        addText("Price", leastEm, NUMBER, item -> item.price().amount());
    }

    private void addText(String name, double widthEm, String style, Function<ItemView, String> text) {
        add(name, widthEm, style, (cell, item) -> {
            String now = text.apply(item);
            if (!now.equals(cell.getText())) {
                cell.setText(now);
                cell.setTooltip(now.length() > SHORT_CHARS ? new Tooltip(now) : null);
            }
        });
    }

    /** @param style the style class of the column and its cells */
    private void add(String name, double widthEm, String style, BiConsumer<Cell, ItemView> draw) {
        TableColumn<String, String> column = new TableColumn<>(name);
        column.getStyleClass().add(style);
        column.setCellValueFactory(features -> new ReadOnlyObjectWrapper<>(features.getValue()));
        column.setCellFactory(any -> new Cell(draw));
        columns.add(column, widthEm);
    }

    /** Shows these items, and selects the one with this key. */
    void show(List<ItemView> shown, String selected) {
        refreshing = true;
        items.clear();
        shown.forEach(item -> items.put(item.key(), item));
        columns.hold(
                priceColumn, priceEm, shown.stream().map(item -> item.price().amount()));
        columns.show(shown.stream().map(ItemView::key).toList());
        if (!items.containsKey(selected)) {
            getSelectionModel().clearSelection();
        } else if (!selected.equals(getSelectionModel().getSelectedItem())) {
            getSelectionModel().select(selected);
            if (!selected.equals(selectedKey)) {
                scrollTo(Math.max(0, getItems().indexOf(selected) - BEFORE));
            }
        }
        selectedKey = items.containsKey(selected) ? selected : "";
        refreshing = false;
        drawings.forEach(Redrawn::redraw);
    }

    /** A part that is drawn again on every tick, because clocks change. */
    private interface Redrawn {
        void redraw();
    }

    private final class Cell extends TableCell<String, String> implements Redrawn {
        private final BiConsumer<Cell, ItemView> draw;

        Cell(BiConsumer<Cell, ItemView> draw) {
            this.draw = draw;
            drawings.add(this);
        }

        @Override
        protected void updateItem(String key, boolean empty) {
            super.updateItem(key, empty);
            redraw();
        }

        @Override
        public void redraw() {
            ItemView item = isEmpty() ? null : items.get(getItem());
            if (item == null) {
                setText(null);
                setGraphic(null);
                setTooltip(null);
            } else {
                draw.accept(this, item);
            }
        }
    }

    private final class Row extends TableRow<String> implements Redrawn {
        private final List<String> plain = List.copyOf(getStyleClass());

        Row() {
            drawings.add(this);
        }

        @Override
        protected void updateItem(String key, boolean empty) {
            super.updateItem(key, empty);
            redraw();
        }

        @Override
        public void redraw() {
            ItemView item = isEmpty() ? null : items.get(getItem());
            List<String> styles = new ArrayList<>(plain);
            if (item != null) {
                Mine mine = item.listing().mine();
                styles.add(item.listing().style());
                styles.add(mine.isGood() ? "leading" : mine.isBad() ? "outbid" : "neutral");
            }
            BiddingStyles.set(this, styles.toArray(String[]::new));
            setAccessibleText(item == null ? null : item.spoken());
        }
    }
}
