package org.gavel.desktop.screens.bidform;

import java.util.List;
import java.util.function.DoubleConsumer;
import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Motion;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.javafx.FontIcon;

/** The top of a detail panel: an item's picture, price, time and status. Being outbid and winning are animated. */
public final class ItemSummary extends VBox {
    private static final long SHAKE_MS = 140;
    private static final int SHAKES = 3;
    private static final double SHAKE_PX = 6;
    private static final long SWELL_MS = 440;
    private static final int SWELLS = 2;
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

    private final AppClock clock;
    private ItemView shown;
    private Motion moment;

    /** @param idPrefix starts the IDs of the parts, such as lot-title and lot-price */
    public ItemSummary(String idPrefix, AppClock clock) {
        this.clock = clock;
        Fxml.loadInto(this, "item-summary.fxml");
        label.setId(idPrefix + "-label");
        title.setId(idPrefix + "-title");
        price.setId(idPrefix + "-price");
        time.setId(idPrefix + "-countdown");
        status.setId(idPrefix + "-status");
        Labels.allowShortening(title, description);
    }

    /** Puts a control beside the title. */
    public void addBesideTitle(Node control) {
        List<Node> lines = ((Pane) title.getParent()).getChildren();
        HBox line = new HBox();
        lines.set(lines.indexOf(title), line);
        line.getChildren().addAll(title, control);
        line.setAlignment(Pos.CENTER_LEFT);
        title.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(title, Priority.ALWAYS);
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
            moment.finish();
        }
        if (badge == Badge.OUTBID) {
            swing(SHAKE_MS, SHAKES, reach -> status.setTranslateX(SHAKE_PX * reach));
        } else if (badge == Badge.WON) {
            swing(SWELL_MS, SWELLS, reach -> {
                status.setScaleX(1 + SWELL_BY * reach);
                status.setScaleY(1 + SWELL_BY * reach);
            });
        }
    }

    /** Moves from rest to the full reach and back, this many times. */
    private void swing(long periodMs, int times, DoubleConsumer pose) {
        moment = new Motion(
                clock, periodMs * times, share -> pose.accept((1 - Math.cos(2 * Math.PI * times * share)) / 2));
        moment.play();
    }
}
