package org.gavel.desktop.screens.sale.lots;

import java.util.List;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.AuctionBidders;
import org.gavel.desktop.screens.bidform.BidForm;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.desktop.screens.bidform.HistoryList;
import org.gavel.desktop.screens.bidform.ItemSummary;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.sale.BidSender;
import org.gavel.desktop.screens.sale.LotRow;
import org.gavel.desktop.screens.sale.LotViews;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.history.HistoryPresenter;
import org.gavel.desktop.screens.sale.history.PriceChart;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.notation.Categories;
import org.gavel.protocol.text.PlainText;

/** The detail panel of a lot or a single auction: its status, the bid control and its bids. */
public final class LotDetail extends VBox {
    private static final double FULL_FROM_EM = 36;
    private static final double CHART_FROM_EM = 48;
    private static final double LARGE_FROM_EM = 60;

    private final Desk desk;
    private final BidSender bids;
    private final ItemSummary summary;
    private final PriceChart chart = new PriceChart();

    private final BidForm form;
    private final HistoryPresenter lotHistory;

    @FXML
    private VBox body;

    @FXML
    private Label category;

    @FXML
    private HistoryList history;

    /** Shows a sale's progress, or the buyers at a fixed price. */
    @FXML
    private Label notes;

    @FXML
    private HBox foot;

    @FXML
    private Label caption;

    @FXML
    private Button star;

    @FXML
    private Button enlarge;

    private ItemView.About about;

    /** @param idPrefix starts the IDs of the parts, such as lot-title and lot-price */
    public LotDetail(Desk desk, String idPrefix, BidSender bids) {
        this.desk = desk;
        this.bids = bids;
        Fxml.loadInto(this, "lot-detail.fxml");
        body.setId(idPrefix + "-detail");
        summary = new ItemSummary(idPrefix, desk.clock());
        form = bids.newForm();
        lotHistory = new HistoryPresenter(desk, history, chart);
        body.getChildren().addAll(0, desk.readOnly() ? List.of(summary, chart) : List.of(summary, form, chart));
        Visibility.show(false, chart, star, category);
        Labels.allowShortening(caption);
        enlarge.setOnAction(event -> PhotoDialog.open(desk, about.title(), about.photo()));
        summary.setOnPhotoClicked(enlarge::fire);
        heightProperty().addListener((property, was, now) -> {
            summary.brief(heightEm() < FULL_FROM_EM);
            body.getStyleClass()
                    .setAll("detail-panel", heightEm() >= LARGE_FROM_EM ? "large-figures" : "usual-figures");
        });
    }

    private double heightEm() {
        return getHeight() / desk.letters().get();
    }

    void setOnStar(Runnable action) {
        star.setOnAction(event -> action.run());
    }

    /** Adds controls to the panel's last line. */
    public void addToFoot(Node... controls) {
        foot.getChildren().addAll(controls);
    }

    /**
     * Shows an auction, at which the sender already points, with its price over time and its participants.
     *
     * @param ofLots whether it is a sale that can be opened, of which only a summary is shown
     */
    public void showAuction(SaleModel sale, ItemView item, boolean ofLots) {
        BidStanding standing = bids.model().standing();
        show(item);
        Visibility.show(!ofLots, history);
        if (!ofLots) {
            lotHistory.show(sale, "", item, standing.money());
        }
        showNotes(ofLots ? LotViews.progress(sale) : null);
        Visibility.show(!ofLots && !item.clock().equals(ItemView.Clock.ENDED), form);
        Visibility.show(
                !ofLots && heightEm() >= CHART_FROM_EM && sale.isSingleAuction() && lotHistory.hasChart(), chart);
        caption.setText(
                ofLots
                        ? ""
                        : LotViews.participants(
                                sale, item, AuctionBidders.of(desk.view().get(), sale.id())));
    }

    void showLot(SaleModel sale, LotRow row, ItemView item) {
        bids.choose(sale, row.number(), row.name(), LotViews.standing(sale, row));
        show(item);
        lotHistory.show(sale, row.number(), item, sale.money());
        String group = Categories.orEmpty(row.lot().category());
        category.setText(ReadingOrder.leftToRight("Category: " + PlainText.line(group)));
        Visibility.show(!group.isEmpty(), category);
        boolean fixed = row.lot().hasFixedPrice();
        showNotes(fixed ? LotViews.buyers(sale, row.lot().fixedPrice()) : null);
        int permille = fixed ? 0 : sale.info().premiumPermille();
        caption.setWrapText(true);
        caption.setText(
                permille == 0
                        ? ""
                        : "A " + permille / 10 + (permille % 10 == 0 ? "" : "." + permille % 10)
                                + "% buyer's premium is added to the winning bid.");
        star.setText(row.starred() ? "Remove star" : "Star");
        Visibility.show(!sale.isOver(), star);
        Visibility.show(!sale.isOver() && !(fixed && row.lot().phase().isOver()), form);
    }

    private void show(ItemView item) {
        summary.show(item, !desk.preferences().get().reducedMotion());
        about = item.about();
        Visibility.show(about.photo() != Photo.NONE, enlarge);
    }

    /** @param text null if there are no notes */
    private void showNotes(String text) {
        notes.setText(text);
        Visibility.show(text != null, notes);
    }

    /** Moves the focus to the amount when the user presses B. */
    public void focusBid() {
        form.focusAmount();
    }
}
