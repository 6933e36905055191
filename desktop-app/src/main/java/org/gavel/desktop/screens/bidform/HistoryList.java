package org.gavel.desktop.screens.bidform;

import atlantafx.base.controls.Spacer;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.control.Hyperlink;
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

/** The latest lines of one item's history, newest first. */
public final class HistoryList extends VBox {
    /** Marks a row whose line no longer counts. */
    public static final PseudoClass STRUCK = PseudoClass.getPseudoClass("struck");

    @FXML
    private Hyperlink more;

    @FXML
    private Label gaps;

    @FXML
    private ListView<HistoryRow> list;

    @FXML
    private Label none;

    public HistoryList() {
        Fxml.loadInto(this, "bid-history.fxml");
        list.setId(Ids.Auctions.LADDER);
        list.setCellFactory(any -> new BidCell());
    }

    public void setOnDetails(Runnable action) {
        more.setOnAction(event -> action.run());
    }

    /**
     * Shows the lines.
     *
     * @param missing says why the history is incomplete, or is empty
     * @param whenEmpty the text that replaces an empty list
     */
    public void show(List<HistoryRow> rows, boolean hasEarlier, String missing, String whenEmpty) {
        more.setText(hasEarlier ? "Details and earlier lines…" : "Details…");
        gaps.setText(missing);
        Visibility.show(!missing.isEmpty(), gaps);
        none.setText(whenEmpty);
        if (!list.getItems().equals(rows)) {
            list.getItems().setAll(rows);
        }
    }

    private static final class BidCell extends ListCell<HistoryRow> {
        private final Label bidder = Labels.shortenable("");
        private final Label note = Labels.untruncated("", "caption");
        private final Label origin = Labels.shortenable("", "caption");
        private final Label amount = Labels.untruncated("");
        private final Tooltip details = new Tooltip();
        private final HBox line = new HBox(bidder, note, new Spacer(), amount);
        private final VBox lines = new VBox(line, origin);

        BidCell() {
            setPrefWidth(0); // The cell is then as wide as the list, and a long name is shortened.
            line.getStyleClass().add("line");
            lines.setAlignment(Pos.CENTER_LEFT);
        }

        @Override
        protected void updateItem(HistoryRow bid, boolean empty) {
            super.updateItem(bid, empty);
            boolean blank = empty || bid == null;
            setGraphic(blank ? null : lines);
            setTooltip(blank ? null : details);
            if (blank) {
                setAccessibleText(null);
                return;
            }
            pseudoClassStateChanged(STRUCK, bid.line().struck());
            bidder.setText(ReadingOrder.leftToRight(bid.heading()));
            BiddingStyles.set(bidder, "label", bid.bidder().equals(HistoryRow.YOU) ? "strong" : "other");
            note.setText(bid.bidder().isEmpty() ? "" : bid.what());
            Visibility.show(bid.highest() || !bid.line().isStandingBid(), note);
            origin.setText(ReadingOrder.leftToRight(bid.details()));
            amount.setText(bid.amount());
            BiddingStyles.set(
                    amount,
                    "label",
                    "amount",
                    bid.highest() ? "strong" : bid.line().kind().isRefusal() ? "subtle" : "other");
            details.setText(String.join(" ", bid.heading(), note.getText(), bid.amount())
                            .strip() + "\n" + bid.details());
            setAccessibleText(details.getText());
        }
    }
}
