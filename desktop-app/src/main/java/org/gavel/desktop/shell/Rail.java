package org.gavel.desktop.shell;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.KeyNames;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The rail at the left of the window, with a button for each screen and Preferences at the bottom. */
final class Rail extends VBox {
    /** A gavel in outline, to match the Feather icons beside it. */
    private static final String GAVEL =
            "M 9.5 1 L 16.5 8 L 13 11.5 L 6 4.5 Z M 9.5 8 L 1.5 16 M 9 17 L 17.5 17";

    private final Map<ScreenId, ToggleButton> buttons = new EnumMap<>(ScreenId.class);

    Rail(Consumer<ScreenId> open) {
        setId(Ids.RAIL);
        getStyleClass().add("rail");
        getChildren().add(Labels.of("Gavel", "title", "program-name"));
        ToggleGroup group = new ToggleGroup();
        for (ScreenId screen : ScreenId.values()) {
            StackPane icon = new StackPane(icon(screen));
            icon.getStyleClass().add("rail-icon");
            ToggleButton button = new ToggleButton(screen.title(), icon);
            button.setId(Ids.rail(screen));
            button.setMaxWidth(Double.MAX_VALUE);
            button.getStyleClass().add("rail-button");
            button.setToggleGroup(group);
            button.setAccessibleText(screen.title() + " screen");
            button.setTooltip(new Tooltip(KeyNames.in(screen.title() + " (Ctrl+" + (screen.ordinal() + 1) + ")")));
            button.setOnAction(event -> open.accept(screen));
            buttons.put(screen, button);
            if (screen != ScreenId.PREFERENCES) {
                getChildren().add(button);
            }
        }
        Region gap = new Region();
        VBox.setVgrow(gap, Priority.ALWAYS);
        getChildren().addAll(gap, buttons.get(ScreenId.PREFERENCES));
    }

    /** Marks the button of the screen in front. */
    void select(ScreenId screen) {
        buttons.get(screen).setSelected(true);
    }

    /** Shows the button for Checkout if there is something to check out, or if that screen is in front. */
    void offerCheckout(boolean wanted) {
        ToggleButton checkout = buttons.get(ScreenId.CHECKOUT);
        Visibility.show(wanted || checkout.isSelected(), checkout);
    }

    private static Node icon(ScreenId screen) {
        return switch (screen) {
            case CLUSTER -> new FontIcon(Feather.SHARE_2);
            case AUCTIONS -> Glyphs.shape(GAVEL, "rail-gavel");
            case TIMELINE -> new FontIcon(Feather.GIT_COMMIT);
            case CHARTS -> new FontIcon(Feather.ACTIVITY);
            case PREFERENCES -> new FontIcon(Feather.SETTINGS);
            case LEARN -> new FontIcon(Feather.BOOK_OPEN);
            case CHECKOUT -> new FontIcon(Feather.CREDIT_CARD);
        };
    }
}
