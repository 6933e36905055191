package org.gavel.desktop.screens.auctions;

import java.util.List;
import java.util.Optional;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.screens.bidform.BidForm;
import org.gavel.desktop.screens.bidform.BidFormModel;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.desktop.screens.bidform.BiddingStyles;
import org.gavel.desktop.screens.bidform.ItemSummary;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Visibility;

/** The controls of the card beside the ring. */
final class BidCard extends VBox {
    private final ItemSummary summary;
    private final BidForm form;
    private final Button leave = new Button("Leave");

    @FXML
    private Label heading;

    @FXML
    private Label explanation;

    @FXML
    private Button action;

    BidCard(BidForm form, AppClock clock) {
        summary = new ItemSummary("ring-bid", clock);
        this.form = form;
        Fxml.loadInto(this, "bid-card.fxml");
        getStylesheets().add(BiddingStyles.stylesheet());
        summary.brief(true);
        leave.setId("ring-bid-leave");
        leave.getStyleClass().add("link");
        leave.setMinWidth(USE_PREF_SIZE);
        leave.setTooltip(new Tooltip("Leave this auction. Your bids stand, and a new bid joins it again."));
        summary.addBesideTitle(leave);
        offerToLeave(false, () -> {});
        VBox body = (VBox) action.getParent();
        body.getChildren().addAll(0, List.of(summary, form));
        showNothing("");
        offer("", false, () -> {});
    }

    void compact(boolean low) {
        action.getParent().getStyleClass().setAll("bid-card-body", low ? "low" : "high");
    }

    /** @param why a sentence that follows the heading */
    void showNothing(String why) {
        Visibility.show(false, summary, form);
        Visibility.show(true, heading, explanation);
        explanation.setText(why);
    }

    /** @param biddable whether the bid control is shown */
    void show(ItemView item, boolean biddable, boolean animate) {
        Visibility.show(false, heading, explanation);
        Visibility.show(true, summary);
        Visibility.show(biddable, form);
        summary.show(item, animate);
        form.refresh();
    }

    /** Shows a button below the item, or hides it if the text is empty. */
    void offer(String text, boolean enabled, Runnable onAction) {
        Visibility.show(!text.isEmpty(), action);
        action.setText(text);
        action.setDisable(!enabled);
        action.setOnAction(event -> onAction.run());
    }

    void offerToLeave(boolean isOffered, Runnable onAction) {
        if (!isOffered && leave.isFocused()) {
            form.focusAmount(); // The focus would otherwise pass to a node, and select it.
        }
        Visibility.show(isOffered, leave);
        leave.setOnAction(event -> onAction.run());
    }

    /** Shows the selected auction of a recording, or its first one, and returns its ID. */
    String showRecording(Desk desk) {
        ClusterView view = desk.view().get();
        Optional<GroupView> group = view.group(desk.selectedAuction().get())
                .or(() -> view.groups().stream().findFirst());
        group.ifPresentOrElse(
                recorded -> show(AuctionViews.recorded(recorded.auctionId()), true, false),
                () -> showNothing("No auction is running at this point of the replay."));
        BidFormModel closed = new BidFormModel();
        closed.market(BidStanding.closed("You can't bid during a replay."), 0);
        form.offerOtherName(false);
        form.showBidder(desk.settings().name(), 0);
        form.show(closed);
        offerToLeave(false, () -> {});
        offer("", false, () -> {});
        return group.map(GroupView::auctionId).orElse("");
    }
}
