package org.gavel.desktop.screens.sale;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.ListChangeListener;
import javafx.scene.control.Button;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.ui.FittingColumns;
import org.gavel.desktop.ui.Ids;
import org.gavel.protocol.auction.LotPhase;

/** The table of a sale's lots. A change to one lot updates only its row, and clock ticks update only visible rows. */
final class LotsTable extends TableView<LotRow> {
    private static final int STAR = 0;
    private static final int TITLE = 2;
    private static final int PRICE = 3;
    /** The number of rows that stay visible above a row that is scrolled to. */
    private static final int BEFORE = 3;

    private static final double PRICE_EM = 5;
    private static final int STATE = 4;

    /** The filter on the lots. */
    enum Choice {
        ALL("All"),
        MINE("Mine"),
        STARRED("Starred"),
        SOON("Ending soon"),
        OPEN("Open"),
        TO_COME("Upcoming"),
        OVER("Ended");

        private final String label;

        Choice(String label) {
            this.label = label;
        }

        boolean matches(LotRow row, ItemView.Clock clock) {
            return switch (this) {
                case ALL -> true;
                case SOON -> clock.isEndingSoon();
                case OPEN -> row.lot().isOpen();
                case TO_COME -> row.lot().phase() == LotPhase.WAITING;
                case STARRED -> row.starred();
                case MINE -> row.mine() != LotRow.Mine.NOTHING;
                case OVER -> row.lot().phase().isOver();
            };
        }

        @Override
        public String toString() {
            return label;
        }
    }

    /** The actions and live values that a row needs. */
    interface Actions {
        void choose(String number);

        void star(String number);

        /** Returns the lot's formatted price. */
        String price(LotRow row);

        /** Returns the lot's remaining time, or -1 if it has no closing time. */
        long leftMs(LotRow row);
    }

    private final FittingColumns<LotRow> columns;
    /** The cells in use. The references are weak because the table discards cells without notice. */
    private final Set<LotCell> cells = Collections.newSetFromMap(new WeakHashMap<>());

    private final Actions actions;
    private boolean refreshing;

    LotsTable(Actions actions) {
        super();
        this.actions = actions;
        // These columns may be hidden, because the lot's card shows the same information.
        columns = new FittingColumns<>(this, STAR, STATE);
        setId(Ids.Sale.LOTS);
        add("", 2, StarCell::new);
        add("Lot", 3.1, () -> new TextCell("number", LotRow::number));
        add("Title", 8, () -> new TextCell("", row -> LotText.titleWithStock(row.lot())));
        add("Price", PRICE_EM, () -> new TextCell("number", actions::price));
        add("State", 4.4, () -> new TextCell("state", row -> LotText.state(row, actions.leftMs(row))));
        add("You", 5.6, () -> new TextCell("mine", row -> row.mine().label()));
        columns.grow(TITLE);
        getColumns().get(PRICE).getStyleClass().add("number");
        setRowFactory(table -> new Row());
        // When a hidden column returns, its cells are drawn above their rows until the table is refreshed.
        getVisibleLeafColumns().addListener((ListChangeListener<TableColumn<LotRow, ?>>) change -> refresh());
        getSelectionModel().selectedItemProperty().addListener((property, was, now) -> {
            if (now != null && !refreshing) {
                actions.choose(now.number());
            }
        });
    }

    private void add(String name, double widthEm, Supplier<LotCell> cell) {
        TableColumn<LotRow, LotRow> column = new TableColumn<>(name);
        column.setCellValueFactory(features -> new ReadOnlyObjectWrapper<>(features.getValue()));
        column.setCellFactory(any -> {
            LotCell made = cell.get();
            cells.add(made);
            return made;
        });
        columns.add(column, widthEm);
    }

    /** @param fontPx the font size */
    void setFontSize(double fontPx) {
        columns.dress(fontPx);
    }

    /** Shows these lots. The selection stays on the same lot. */
    void show(List<LotRow> matching, String selected) {
        refreshing = true;
        columns.show(matching);
        columns.hold(PRICE, PRICE_EM, matching.stream().map(actions::price));
        LotRow row = matching.stream()
                .filter(one -> one.number().equals(selected))
                .findFirst()
                .orElse(null);
        if (row == null) {
            getSelectionModel().clearSelection();
        } else if (!row.equals(getSelectionModel().getSelectedItem())) {
            boolean other = getSelectionModel().getSelectedItem() == null
                    || !getSelectionModel().getSelectedItem().number().equals(selected);
            getSelectionModel().select(row);
            if (other) {
                scrollTo(Math.max(0, matching.indexOf(row) - BEFORE));
            }
        }
        refreshing = false;
        cells.stream().filter(cell -> cell.getScene() != null).forEach(LotCell::refresh);
    }

    /** A cell that can be redrawn on every tick, because clocks change. */
    private abstract static class LotCell extends TableCell<LotRow, LotRow> {
        @Override
        protected final void updateItem(LotRow row, boolean empty) {
            super.updateItem(row, empty);
            refresh();
        }

        final void refresh() {
            if (isEmpty() || getItem() == null) {
                setText(null);
                setGraphic(null);
            } else {
                draw(getItem());
            }
        }

        abstract void draw(LotRow row);
    }

    private static final class TextCell extends LotCell {
        private final Function<LotRow, String> text;

        TextCell(String kind, Function<LotRow, String> text) {
            super();
            this.text = text;
            if (!kind.isEmpty()) {
                getStyleClass().add(kind);
            }
        }

        @Override
        void draw(LotRow row) {
            setText(text.apply(row));
        }
    }

    /**
     * Creates a button for a row. It never takes the focus: keyboard users press S or Ctrl+Enter on the selected lot.
     */
    private static Button button(String style, Runnable action) {
        Button button = new Button();
        button.getStyleClass().addAll("lot-button", style);
        button.setFocusTraversable(false);
        button.setMinWidth(USE_PREF_SIZE);
        button.setOnAction(event -> action.run());
        return button;
    }

    private final class StarCell extends LotCell {
        private final Button star = button("star", () -> actions.star(getItem().number()));

        @Override
        void draw(LotRow row) {
            star.setText(row.starred() ? "★" : "☆");
            star.setAccessibleText((row.starred() ? "Remove the star from lot " : "Star lot ") + row.number());
            setGraphic(star);
        }
    }

    private final class Row extends TableRow<LotRow> {
        private static final List<String> STYLE_CLASSES = List.of("over", "open", "to-come", "leading", "outbid");

        @Override
        protected void updateItem(LotRow row, boolean empty) {
            super.updateItem(row, empty);
            getStyleClass().removeAll(STYLE_CLASSES);
            if (empty || row == null) {
                setAccessibleText(null);
                return;
            }
            getStyleClass()
                    .add(row.lot().isOpen() ? "open" : row.lot().phase() == LotPhase.WAITING ? "to-come" : "over");
            if (row.mine() == LotRow.Mine.LEADING
                    || row.mine() == LotRow.Mine.WON
                    || row.mine() == LotRow.Mine.BOUGHT) {
                getStyleClass().add("leading");
            } else if (row.mine() == LotRow.Mine.OUTBID || row.mine() == LotRow.Mine.TOO_LOW) {
                getStyleClass().add("outbid");
            }
            setAccessibleText(row.name() + ", " + row.lot().state() + ", "
                    + actions.price(row)
                    + (row.mine().label().isEmpty() ? "" : ", " + row.mine().label()));
        }
    }
}
