package org.gavel.desktop.screens.bidform;

import javafx.animation.ScaleTransition;
import javafx.animation.Transition;
import javafx.animation.TranslateTransition;
import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.javafx.FontIcon;

/** The top of a detail panel: an item's picture, price, time and status. Being outbid and winning are animated. */
public final class ItemSummary extends VBox {
    private static final Duration SHAKE = Duration.millis(70);
    private static final int SHAKES = 6;
    private static final double SHAKE_PX = 6;
    private static final Duration SWELL = Duration.millis(220);
    private static final double SWELL_BY = 0.06;

    @FXML
    private ItemPicture picture;

    @FXML
    private Label label;

    @FXML
    private Label title;

    @FXML
    private Label description;

    @FXML
    private VBox figures;

    @FXML
    private Label priceCaption;

    @FXML
    private Label price;

    @FXML
    private Label timeCaption;

    @FXML
    private Label time;

    @FXML
    private Label status;

    @FXML
    private FontIcon statusIcon;

    private ItemView shown;
    private Transition moment;

    /** @param idPrefix starts the IDs of the parts, such as lot-title and lot-price */
    public ItemSummary(String idPrefix) {
        Fxml.loadInto(this, "item-summary.fxml");
        label.setId(idPrefix + "-label");
        title.setId(idPrefix + "-title");
        price.setId(idPrefix + "-price");
        time.setId(idPrefix + "-countdown");
        status.setId(idPrefix + "-status");
        Labels.allowShortening(title, description);
    }

    /** Sets what a click on the picture does, if that is a photo. */
    public void setOnPhotoClicked(Runnable action) {
        picture.setOnMouseClicked(event -> {
            if (shown != null && shown.about().photo() != Photo.NONE) {
                action.run();
            }
        });
    }

    /** Chooses a layout with a small picture and no description, or the full one. */
    public void brief(boolean brief) {
        BiddingStyles.set(this, "item-summary", brief ? "brief" : "full");
        Visibility.show(!brief, description);
        title.setWrapText(!brief);
    }

    /** @param animate whether the user allows motion */
    public void show(ItemView item, boolean animate) {
        if (item.equals(shown)) {
            return;
        }
        if (animate && shown != null && shown.key().equals(item.key()) && shown.badge() != item.badge()) {
            mark(item.badge());
        }
        shown = item;
        picture.show(item.about());
        boolean priced = !item.price().equals(ItemView.Price.UNKNOWN);
        label.setText(item.about().label() + (priced ? " · " + item.price().bidsText() : ""));
        Visibility.show(priced, figures);
        title.setText(ReadingOrder.leftToRight(item.about().title()));
        description.setText(item.about().description());

        priceCaption.setText(item.price().caption());
        price.setText(item.price().amount());
        pseudoClassStateChanged(BiddingStyles.LONG, BiddingStyles.isLong(price.getText()));
        timeCaption.setText(item.clock().caption());
        time.setText(item.clock().figure());
        BiddingStyles.set(
                time,
                "label",
                item.clock().leftMs() < 0 ? "item-state" : "item-countdown",
                item.clock().needsAttention() ? "soon" : "later");
        status.setText(ReadingOrder.leftToRight(item.status()));

        statusIcon.setIconCode(item.badge().icon());
        BiddingStyles.set(
                status,
                "label",
                "item-status",
                item.badge() == Badge.WON ? "won" : item.badge().tone());
    }

    private void mark(Badge badge) {
        if (moment != null) {
            moment.jumpTo(Duration.ZERO);
            moment.stop();
        }
        if (badge == Badge.OUTBID) {
            TranslateTransition shake = new TranslateTransition(SHAKE, status);
            shake.setFromX(0);
            shake.setToX(SHAKE_PX);
            play(shake, SHAKES);
        } else if (badge == Badge.WON) {
            ScaleTransition swell = new ScaleTransition(SWELL, status);
            swell.setByX(SWELL_BY);
            swell.setByY(SWELL_BY);
            play(swell, 4);
        }
    }

    private void play(Transition transition, int cycles) {
        moment = transition;
        moment.setAutoReverse(true);
        moment.setCycleCount(cycles);
        moment.play();
    }
}
