package org.gavel.desktop.screens.auctions;

import java.util.List;
import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.gavel.desktop.screens.bidform.BidForm;
import org.gavel.desktop.screens.bidform.BidHistory;
import org.gavel.desktop.screens.bidform.ItemSummary;
import org.gavel.desktop.screens.bidform.PublishedPhotos;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Visibility;

/** The detail panel of one auction: its status, the bid control, the price over time and the bids. */
final class AuctionDetail extends VBox {
    private static final double FULL_FROM_EM = 40;
    private static final double CHART_FROM_EM = 48;
    private static final double LARGE_FROM_EM = 64;

    private final Desk desk;
    private final PublishedPhotos photos;
    private final ItemSummary summary = new ItemSummary("auction");
    private final PriceChart chart = new PriceChart();
    private final Tooltip protocol = new Tooltip();
    private final ReleaseButton release;
    private final BidForm form;

    @FXML
    private BidHistory history;

    @FXML
    private HBox foot;

    @FXML
    private Label participants;

    @FXML
    private Label state;

    private double heightEm;

    AuctionDetail(Desk desk, BidForm form) {
        this.desk = desk;
        photos = new PublishedPhotos(desk);
        this.form = form;
        Fxml.loadInto(this, "auction-detail.fxml");
        release = new ReleaseButton(desk);
        foot.getChildren().add(release);
        participants.getTooltip().textProperty().bind(participants.textProperty());
        getChildren().addAll(0, desk.readOnly() ? List.of(summary, chart) : List.of(summary, form, chart));
    }

    /** Adapts to the panel's height. A low panel drops the chart, and a high one can be read across a hall. */
    void fit(double em) {
        heightEm = em;
        summary.brief(em < FULL_FROM_EM);
        getStyleClass().setAll("detail-panel", em >= LARGE_FROM_EM ? "large-figures" : "usual-figures");
    }

    /**
     * @param single null until the auction's nodes have sent it
     * @param notice the protocol's own explanation of a delay, or an empty string
     * @param timeMs the auction time
     */
    void show(AuctionRow row, SaleModel single, BidLog book, String notice, long timeMs) {
        summary.show(AuctionViews.item(row, photos), !desk.preferences().get().reducedMotion());
        Visibility.show(!row.isOver(), form);
        release.show(row.isOver() ? "" : row.auctionId());
        state.setText(row.isOver() ? "ended" : row.state().word());
        Visibility.show(!row.isOver() && row.state() != AuctionRow.State.RUNNING, state);
        protocol.setText(notice);
        state.setTooltip(notice.isEmpty() ? null : protocol);
        List<PriceStep> steps = book.steps();
        Visibility.show(heightEm >= CHART_FROM_EM && steps.size() > 1, chart);
        chart.show(steps, timeMs, row.terms().money());
        history.show(AuctionViews.history(row, book), row.bids(), AuctionViews.noBids(row, book));
        participants.setText(AuctionViews.participants(row, single));
    }
}
