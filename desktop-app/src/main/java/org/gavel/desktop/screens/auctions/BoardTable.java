package org.gavel.desktop.screens.auctions;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.collections.ListChangeListener;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import org.gavel.desktop.ui.FittingColumns;
import org.gavel.desktop.ui.Ids;

/** All auctions, a row each. The selection stays with its auction while rows move. */
final class BoardTable extends TableView<AuctionRow> {
    private static final String NUMBER = "number";
    private static final int PRICE = 1;
    private static final double PRICE_EM = 5.7;
    private static final int LEADER = 2;
    private static final int BIDS = 3;
    private static final int ENDS = 4;

    /** Which auctions are looked at. */
    enum Choice {
        ALL("All"), MINE("Mine"), WON("Won"), SOON("Ending soon"), RUNNING("Open"), OVER("Ended");

        private final String word;

        Choice(String word) {
            this.word = word;
        }

        boolean takes(AuctionRow row) {
            return switch (this) {
                case ALL -> true;
                case SOON -> AuctionViews.clock(row).isEndingSoon();
                case RUNNING -> !row.isOver();
                case OVER -> row.isOver();
                case MINE -> row.mine() != AuctionRow.Mine.NOTHING;
                case WON -> row.mine() == AuctionRow.Mine.WON;
            };
        }

        @Override
        public String toString() {
            return word;
        }
    }

    /** Of these the auction's detail tells, too. */
    private final FittingColumns<AuctionRow> columns = new FittingColumns<>(this, BIDS, LEADER, ENDS);
    private boolean refreshing;

    BoardTable(Consumer<String> onSelected) {
        super();
        setId(Ids.Auctions.BOARD);
        add("Auction", 8, "", AuctionRow::title);
        add("Price", PRICE_EM, NUMBER, AuctionRow::price);
        add("Bidder", 4.9, "", AuctionRow::leader);
        add("Bids", 3.4, NUMBER, row -> Long.toString(row.bids()));
        add("Ends in", 4.9, NUMBER, AuctionRow::remaining);
        add("You", 5.2, "mine", row -> row.mine().words());
        setRowFactory(table -> new Row());
        // Cells of a column that comes back stand where they were made, above their line.
        getVisibleLeafColumns().addListener((ListChangeListener<TableColumn<AuctionRow, ?>>) change -> refresh());
        getSelectionModel().selectedItemProperty().addListener((property, was, now) -> {
            if (now != null && !refreshing) {
                onSelected.accept(now.auctionId());
            }
        });
    }

    private void add(String name, double widthEm, String kind, Function<AuctionRow, String> text) {
        TableColumn<AuctionRow, String> column = new TableColumn<>(name);
        column.setCellValueFactory(cell -> new ReadOnlyStringWrapper(text.apply(cell.getValue())));
        column.setCellFactory(any -> new Cell(kind));
        if (kind.equals(NUMBER)) {
            column.getStyleClass().add(NUMBER);
        }
        columns.add(column, widthEm);
    }

    /** @param fontPx the font's size */
    void dress(double fontPx) {
        columns.dress(fontPx);
    }

    /** Shows these rows and keeps the selection. */
    void show(List<AuctionRow> fitting, String selectedId) {
        refreshing = true;
        columns.hold(PRICE, PRICE_EM, fitting.stream().map(AuctionRow::price));
        columns.show(fitting);
        AuctionRow selected = fitting.stream().filter(row -> row.auctionId().equals(selectedId)).findFirst().orElse(null);
        if (selected == null) {
            getSelectionModel().clearSelection();
        } else if (!selected.equals(getSelectionModel().getSelectedItem())) {
            getSelectionModel().select(selected);
        }
        refreshing = false;
    }

    private static final class Row extends TableRow<AuctionRow> {
        @Override
        protected void updateItem(AuctionRow row, boolean empty) {
            super.updateItem(row, empty);
            getStyleClass().removeAll("over", "electing", "leading", "outbid");
            if (empty || row == null) {
                setAccessibleText(null);
                return;
            }
            if (row.isOver()) {
                getStyleClass().add("over");
            } else if (row.state() != AuctionRow.State.RUNNING && row.state() != AuctionRow.State.PREPARED) {
                getStyleClass().add("electing");
            }
            if (row.mine() == AuctionRow.Mine.LEADING || row.mine() == AuctionRow.Mine.WON) {
                getStyleClass().add("leading");
            } else if (row.mine() == AuctionRow.Mine.OUTBID || row.mine() == AuctionRow.Mine.TOO_LOW) {
                getStyleClass().add("outbid");
            }
            setAccessibleText(row.title() + ", " + row.auctionId() + ", price " + row.price() + (row.leader().isEmpty() ? "" : " by " + row.leader())
                + ", " + (row.isOver() ? row.result() : "ends in " + row.remaining()) + (row.mine().words().isEmpty() ? "" : ", " + row.mine().words()));
        }
    }

    private static final class Cell extends TableCell<AuctionRow, String> {
        private final Tooltip whole = new Tooltip();

        Cell(String kind) {
            super();
            if (!kind.isEmpty()) {
                getStyleClass().add(kind);
            }
        }

        @Override
        protected void updateItem(String text, boolean empty) {
            super.updateItem(text, empty);
            setText(empty ? null : text);
            boolean told = !empty && text != null && text.length() > 9;
            whole.setText(told ? text : "");
            setTooltip(told ? whole : null);
        }
    }
}
