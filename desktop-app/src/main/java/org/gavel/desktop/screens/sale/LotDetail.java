package org.gavel.desktop.screens.sale;

import java.util.List;
import java.util.function.Consumer;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.screens.bidform.BidForm;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.screens.bidform.BidHistory;
import org.gavel.desktop.screens.bidform.ItemSummary;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Visibility;

/** The detail panel of one lot: its status, the bid control and its bids. Its photo opens in a dialog. */
final class LotDetail extends VBox {
    private static final double FULL_FROM_EM = 36;
    private static final double LARGE_FROM_EM = 60;

    private final Desk desk;
    private final LotBids bids;
    private final ItemSummary summary = new ItemSummary("lot");
    private final BidForm form;
    private final PurchaseForm purchase;

    @FXML
    private VBox body;

    @FXML
    private BidHistory history;

    @FXML
    private Label premium;

    @FXML
    private Button star;

    @FXML
    private Button enlarge;

    private LotRow row;
    private ItemView.About about;

    /** @param onStar receives the number of the lot whose star the user toggles */
    LotDetail(Desk desk, LotBids bids, Consumer<String> onStar) {
        this.desk = desk;
        this.bids = bids;
        Fxml.loadInto(this, "lot-detail.fxml");
        form = new BidForm(new BidFormModel(), () -> bids.submit(row), yes -> bids.answerQuestion(row, yes));
        purchase = new PurchaseForm(desk);
        VBox.setVgrow(purchase, Priority.ALWAYS);
        body.getChildren().addAll(0, desk.readOnly() ? List.of(summary, purchase) : List.of(summary, form, purchase));
        star.setOnAction(event -> onStar.accept(row.number()));
        enlarge.setOnAction(event -> PhotoDialog.open(desk, about.title(), about.photo()));
        summary.setOnPhotoClicked(enlarge::fire);
        heightProperty().addListener((property, was, now) -> {
            double em = now.doubleValue() / desk.letters().get();
            summary.brief(em < FULL_FROM_EM);
            body.getStyleClass().setAll("detail-panel", em >= LARGE_FROM_EM ? "large-figures" : "usual-figures");
        });
    }

    void show(SaleModel sale, LotRow now, ItemView item) {
        row = now;
        summary.show(item, !desk.preferences().get().reducedMotion());
        about = item.about();
        Visibility.show(about.photo() != Photo.NONE, enlarge);
        long total = now.lot().bids();
        history.show(
                LotViews.history(sale, now),
                total,
                total == 0 ? "No bids yet" : total + (total == 1 ? " earlier bid" : " earlier bids"));
        boolean fixed = now.lot().hasFixedPrice();
        Visibility.show(fixed, purchase);
        Visibility.show(!fixed, history);
        if (fixed) {
            purchase.show(sale, now);
        }
        int permille = fixed ? 0 : sale.info().premiumPermille();
        premium.setText(
                permille == 0
                        ? ""
                        : "A " + permille / 10 + (permille % 10 == 0 ? "" : "." + permille % 10)
                                + "% buyer's premium is added to the winning bid.");
        star.setText(now.starred() ? "Remove star" : "Star");
        Visibility.show(!sale.isOver(), star);
        Visibility.show(!sale.isOver() && !fixed, form);
        form.showBidder(desk.settings().name(), sale.myPaddle());
        form.show(bids.form(now));
    }

    /** Moves the focus to the amount when the user presses B. */
    void focusBid() {
        if (purchase.isVisible()) {
            purchase.focus();
        } else {
            form.focusAmount();
        }
    }

    /** Asks whether to buy the lot, which has a fixed price. */
    void askToBuy() {
        purchase.ask();
    }
}
