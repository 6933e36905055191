package org.gavel.desktop.screens.bidform;

import atlantafx.base.controls.Spacer;
import java.util.List;
import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.text.Durations;

/** The bids on one item, newest first. */
public final class BidHistory extends VBox {
    @FXML
    private Label summary;

    @FXML
    private ListView<HistoryRow> list;

    @FXML
    private Label none;

    public BidHistory() {
        Fxml.loadInto(this, "bid-history.fxml");
        list.setId(Ids.Auctions.LADDER);
        list.setCellFactory(any -> new BidCell());
    }

    /**
     * Shows the known bids.
     *
     * @param total the number of accepted bids, including those from before the app connected
     * @param whenEmpty the text that replaces an empty list
     */
    public void show(List<HistoryRow> rows, long total, String whenEmpty) {
        long missing =
                total - rows.stream().filter(row -> row.rejection().isEmpty()).count();
        summary.setText(rows.isEmpty() || missing <= 0 ? "" : missing + " more not shown");
        none.setText(whenEmpty);
        if (!list.getItems().equals(rows)) {
            list.getItems().setAll(rows);
        }
    }

    private static final class BidCell extends ListCell<HistoryRow> {
        private final Label bidder = Labels.shortenable("");
        private final Label note = Labels.untruncated("", "chip");
        private final Label origin = Labels.untruncated("", "caption");
        private final Label when = Labels.untruncated("", "caption");
        private final Label amount = Labels.untruncated("");
        private final Tooltip details = new Tooltip();
        private final HBox line = new HBox(bidder, origin, note, new Spacer(), when, amount);

        BidCell() {
            setPrefWidth(0); // The cell is then as wide as the list, and a long name is shortened.
            line.getStyleClass().add("line");
        }

        @Override
        protected void updateItem(HistoryRow bid, boolean empty) {
            super.updateItem(bid, empty);
            boolean blank = empty || bid == null;
            setGraphic(blank ? null : line);
            setTooltip(blank ? null : details);
            if (blank) {
                setAccessibleText(null);
                return;
            }
            boolean accepted = bid.rejection().isEmpty();
            bidder.setText(ReadingOrder.leftToRight(bid.bidder()));
            BiddingStyles.set(bidder, "label", bid.bidder().equals(HistoryRow.YOU) ? "strong" : "other");
            note.setText(accepted ? "High bid" : "Rejected");
            Visibility.show(bid.highest() || !accepted, note);
            origin.setText(bid.origin().label());
            Visibility.show(!origin.getText().isEmpty(), origin);
            when.setText("at " + Durations.clock(bid.timeMs()));
            // Beside a long amount and a remark, the name needs the room.
            Visibility.show(!BiddingStyles.isLong(bid.amount()) || !note.isVisible() && !origin.isVisible(), when);
            amount.setText(bid.amount());
            BiddingStyles.set(amount, "label", "amount", bid.highest() ? "strong" : accepted ? "other" : "subtle");
            details.setText(bid.bidder() + " bid " + bid.origin().addTo(bid.amount()) + ", number " + bid.seq()
                    + " in the auction's order, " + (accepted ? "accepted" : "rejected: " + bid.rejection()));
            setAccessibleText(details.getText());
        }
    }
}
