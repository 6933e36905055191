package org.gavel.desktop.screens.bidform;

import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.kordamp.ikonli.javafx.FontIcon;

/** One item in the grid: its picture, title, description, price, time and the user's status. */
final class ItemCard extends VBox {
    /** A longer ID would leave no room for the description. Its end tells auctions of one item apart. */
    private static final int LABEL_CHARS_MAX = 12;

    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");

    @FXML
    private ItemPicture picture;

    @FXML
    private Label title;

    @FXML
    private Label label;

    @FXML
    private Label badge;

    @FXML
    private FontIcon badgeIcon;

    @FXML
    private Label description;

    @FXML
    private Label price;

    @FXML
    private Label bids;

    @FXML
    private Label time;

    private ItemView shown;

    ItemCard() {
        Fxml.loadInto(this, "item-card.fxml");
        Labels.allowShortening(title, description);
    }

    ItemView item() {
        return shown;
    }

    void show(ItemView item, boolean selected) {
        pseudoClassStateChanged(SELECTED, selected);
        if (item.equals(shown)) {
            return;
        }
        shown = item;
        picture.show(item.about());
        title.setText(ReadingOrder.leftToRight(item.about().title()));
        String name = item.about().label();
        label.setText(name.length() <= LABEL_CHARS_MAX ? name : "…" + name.substring(name.length() - LABEL_CHARS_MAX));
        description.setText(item.about().description().replace('\n', ' '));
        description.setWrapText(item.about().wholeSale());
        badge.setText(item.badge().label());
        badge.setVisible(item.badge() != Badge.NONE);
        badgeIcon.setIconCode(item.badge().icon());
        BiddingStyles.set(badge, "label", "chip", item.badge().tone(), item.badge() == Badge.WON ? "solid" : "tinted");
        price.setText(item.price().amount());
        // An ended item's price is named, because the bills may hold a corrected one.
        boolean closedWithBids =
                item.clock().section() == ItemView.Section.ENDED && item.price().bids() > 0;
        String buyNow = item.price().buyNow();
        String standing = buyNow.isEmpty() ? item.price().bidsText() : "Buy now " + buyNow;
        bids.setText(closedWithBids ? item.price().caption() : standing);
        time.setText(item.clock().phrase());
        BiddingStyles.set(time, "label", "item-time", item.clock().needsAttention() ? "soon" : "later");
        setAccessibleText(item.spoken());
    }
}
