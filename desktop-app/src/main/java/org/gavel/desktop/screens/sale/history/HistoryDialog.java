package org.gavel.desktop.screens.sale.history;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import javafx.beans.value.ChangeListener;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.BiddingStyles;
import org.gavel.desktop.screens.bidform.HistoryList;
import org.gavel.desktop.screens.bidform.HistoryRow;
import org.gavel.desktop.screens.ledger.PlainTables;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.prompts.RemovalSentences;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.text.PlainText;

/** Shows the history of a lot or a whole auction as a table, which follows new lines and loads earlier ones. */
public final class HistoryDialog {
    private static final String ID = "history";
    private static final double WIDTH_EM = 76;
    private static final double GAP_PX = 10;

    private final Desk desk;
    private final SaleModel sale;
    private final MoneyFormat money;
    private final HistoryFollower follower;
    private final TableView<HistoryRow> table = new TableView<>();
    private final Label gaps = Labels.wrapping("", "callout", "warning");
    private final Label empty = Labels.of("", "subtle");
    private Button earlier;

    /** @param lot the lot's number, or an empty string for the whole auction */
    public HistoryDialog(Desk desk, SaleModel sale, String lot, MoneyFormat money) {
        this.desk = desk;
        this.sale = sale;
        this.money = money;
        follower = new HistoryFollower(
                () -> desk.house().histories(), HistoryQuery.of(sale.id(), lot), desk.ui(), this::fill);
        table.setId(ID + "-table");
        table.getStyleClass().add("history-table");
        table.getStylesheets().add(BiddingStyles.stylesheet());
        table.setAccessibleText("History, newest first");
        table.setPlaceholder(empty);
        table.setRowFactory(any -> strikingRow());
        PlainTables.numberColumn(table, "No.", 55, HistoryRow::number);
        PlainTables.column(table, "Time", 170, HistoryDialog::dateAndTime);
        if (lot.isEmpty() && !sale.isSingleAuction()) {
            PlainTables.column(
                    table, "Lot", 55, row -> PlainText.line(row.line().lot()));
        }
        PlainTables.column(table, "What", 140, HistoryRow::what);
        PlainTables.column(table, "Bidder", 150, HistoryRow::bidder);
        PlainTables.numberColumn(table, "Amount", 90, HistoryRow::amount);
        table.getColumns().get(table.getColumns().size() - 1).getStyleClass().add("amount");
        PlainTables.column(table, "How or by whom", 150, HistoryRow::how);
        PlainTables.column(table, "Reason", 200, HistoryRow::why);
    }

    private static TableRow<HistoryRow> strikingRow() {
        TableRow<HistoryRow> row = new TableRow<>();
        row.itemProperty()
                .addListener((property, was, now) -> row.pseudoClassStateChanged(
                        HistoryList.STRUCK, now != null && now.line().struck()));
        return row;
    }

    private static String dateAndTime(HistoryRow row) {
        return row.time().isEmpty()
                ? "unknown"
                : LocalDate.ofInstant(Instant.ofEpochMilli(row.line().atMs().getAsLong()), ZoneId.systemDefault()) + " "
                        + row.time();
    }

    public void show(String subject) {
        Label note = Labels.wrapping(
                "Times are by the auctioneer's clock. Only their bidder and the staff see refused bids and the setting of a maximum.",
                "caption");
        Overlay overlay = new Overlay(
                ID,
                ReadingOrder.leftToRight("History of " + PlainText.line(subject)),
                new VBox(GAP_PX, gaps, table, note),
                WIDTH_EM);
        earlier = overlay.addSubmitButton("Load earlier lines", follower::loadEarlier);
        earlier.getStyleClass().remove("accent");
        earlier.setId(ID + "-earlier");
        if (mayUndo()) {
            addUndo(overlay);
        }
        Button close = overlay.addButton("Close", () -> {});
        close.setId(ID + "-close");
        overlay.setDefault(close);
        ChangeListener<ClusterView> onTick = (property, was, now) ->
                follower.follow(sale.historyState(), desk.clock().elapsedMs());
        desk.view().addListener(onTick);
        overlay.setOnClosed(() -> desk.view().removeListener(onTick));
        fill();
        follower.follow(sale.historyState(), desk.clock().elapsedMs());
        desk.overlays().show(overlay);
    }

    private boolean mayUndo() {
        return sale.isKnown()
                && !sale.isSingleAuction()
                && !sale.isOver()
                && !desk.readOnly()
                && (sale.isClerk() || desk.phones().get().directory().event().isEvent());
    }

    private void addUndo(Overlay overlay) {
        Button undo = overlay.addSubmitButton("Take back the selected guest's last bid…", () -> {
            HistoryRow row = table.getSelectionModel().getSelectedItem();
            String guest = PlainText.line(row.line().bidder().label());
            desk.feeds().withClerkName(() -> UndoDialog.show(desk, sale, undoOf(row), guest));
        });
        undo.getStyleClass().remove("accent");
        undo.setId(ID + "-undo");
        undo.disableProperty()
                .bind(table.getSelectionModel()
                        .selectedItemProperty()
                        .map(row -> !RemovalSentences.isUndoOfBid(undoOf(row), sale.info()))
                        .orElse(true));
    }

    private static SaleWord undoOf(HistoryRow row) {
        return SaleWord.undoOf(row.line().lot(), row.line().bidder().paddle(), "");
    }

    private void fill() {
        HistoryPage page = follower.page(sale.olderBids());
        PlainTables.fill(table, HistoryRows.of(page, sale, money, page.lines().size()), HistoryRow::line);
        empty.setText(follower.isLoading() ? "Loading bids…" : "There are no lines to show.");
        gaps.setText(follower.gaps(sale.olderBids()));
        Visibility.show(!gaps.getText().isEmpty(), gaps);
        Visibility.show(page.hasEarlier(), earlier);
    }
}
