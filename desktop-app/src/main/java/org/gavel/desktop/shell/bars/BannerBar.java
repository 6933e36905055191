package org.gavel.desktop.shell.bars;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.screens.power.PowerSwitch;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/**
 * Shows the lines at the bottom of the window that nobody should miss. They are few and short, so that the screen stays in sight.
 * Technical details appear on request.
 */
final class BannerBar extends VBox {
    /** The number of banners shown. The model lists the most serious first. */
    private static final int SHOWN_MAX = 2;

    private final PowerSwitch power;
    private final RestedLab rested;
    /** The lines are updated in place, because their details change every second and a click must not be lost. */
    private final List<Line> lines = new ArrayList<>();

    private List<Banner> shown = List.of();
    /** The sentences that the user has closed. One is shown again if it goes away and comes back. */
    private final Set<String> closed = new HashSet<>();

    BannerBar(Desk desk, RestedLab rested) {
        this.rested = rested;
        power = new PowerSwitch(desk);
        setId(Ids.BANNERS);
        getStyleClass().add("banners");
        getStylesheets().add(BannerBar.class.getResource("banners.css").toExternalForm());
        setMaxHeight(USE_PREF_SIZE);
        setPickOnBounds(false);
        StackPane.setAlignment(this, Pos.BOTTOM_LEFT);
        Visibility.show(false, this);
    }

    void show(List<Banner> all) {
        closed.retainAll(all.stream().map(Banner::sentence).toList());
        List<Banner> banners = all.stream().filter(banner -> !closed.contains(banner.sentence())).toList();
        if (banners.equals(shown)) {
            return;
        }
        shown = banners;
        int count = Math.min(SHOWN_MAX, banners.size());
        while (lines.size() < count) {
            lines.add(new Line());
        }
        for (int i = 0; i < count; i++) {
            lines.get(i).show(banners.get(i));
        }
        if (getChildren().size() != count) {
            getChildren().setAll(lines.subList(0, count));
        }
        Visibility.show(count > 0, this);
    }

    private final class Line extends HBox {
        private final FontIcon icon = new FontIcon();
        private final Label sentence = Labels.wrapping("", "sentence");
        private final Label details = Labels.wrapping("", "subtle", "small");
        private final Hyperlink more = new Hyperlink();
        private final Button restore = new Button("Restore power");
        private final Button end = new Button();
        private boolean open;

        Line() {
            VBox text = new VBox(sentence, details);
            text.getStyleClass().add("banner-text");
            HBox.setHgrow(text, Priority.ALWAYS);
            icon.getStyleClass().add("banner-icon");
            more.setId(Ids.BANNER_DETAILS);
            more.setMinWidth(Region.USE_PREF_SIZE);
            more.setOnAction(event -> {
                open = !open;
                arrange();
            });
            restore.getStyleClass().add("accent");
            restore.setMinWidth(Region.USE_PREF_SIZE);
            restore.setOnAction(event -> power.startStoppedNodes());
            end.setMinWidth(Region.USE_PREF_SIZE);
            end.setOnAction(event -> rested.askToEnd());
            Button close = new Button(null, new FontIcon(Feather.X));
            close.getStyleClass().addAll("flat", "button-icon");
            close.setAccessibleText("Close this banner");
            close.setOnAction(event -> closed.add(sentence.getText()));
            getChildren().addAll(icon, text, more, restore, end, close);
        }

        void show(Banner banner) {
            getStyleClass()
                    .setAll("banner", (banner.isAboutQuorum() ? Banner.Kind.NO_QUORUM : banner.kind()).name().toLowerCase(Locale.ROOT).replace('_', '-'));
            icon.setIconCode(
                    switch (banner.kind()) {
                        case NOTICE, RESTED -> Feather.INFO;
                        case WARNING, NO_QUORUM, NO_AUCTION_QUORUM, SPLIT -> Feather.ALERT_TRIANGLE;
                        case POWER_OFF -> Feather.POWER;
                    });
            boolean restorable = banner.kind() == Banner.Kind.POWER_OFF && power.isAvailable();
            restore.setId(restorable ? PowerSwitch.RESTORE_ID : null);
            Visibility.show(restorable, restore);
            boolean endable = banner.kind() == Banner.Kind.RESTED && rested.canEnd();
            end.setId(endable ? RestedLab.END_ID : null);
            end.setText(rested.verb() + "…");
            Visibility.show(endable, end);
            sentence.setText(banner.sentence());
            details.setText(banner.details());
            arrange();
        }

        private void arrange() {
            boolean any = !details.getText().isEmpty();
            more.setText(open ? "Less" : "Details");
            more.setAccessibleText(open ? "Hide the technical details" : "Show the technical details");
            Visibility.show(any, more);
            Visibility.show(any && open, details);
        }
    }
}
