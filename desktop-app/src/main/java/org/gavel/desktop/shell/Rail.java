package org.gavel.desktop.shell;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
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

/** The rail at the left of the window, with a button for each screen of the open workspace. */
final class Rail extends VBox {
    /** A gavel in outline, to match the Feather icons beside it. */
    private static final String GAVEL =
            "M 9.5 1 L 16.5 8 L 13 11.5 L 6 4.5 Z M 9.5 8 L 1.5 16 M 9 17 L 17.5 17";

    private static final List<ScreenId> EVENT = List.of(ScreenId.OVERVIEW, ScreenId.AUCTIONS, ScreenId.GUESTS, ScreenId.CHECKOUT);
    private static final List<ScreenId> TECHNICAL = List.of(ScreenId.OVERVIEW, ScreenId.CLUSTER, ScreenId.TIMELINE, ScreenId.CHARTS, ScreenId.LEARN);
    private static final List<ScreenId> LAB = Stream.of(ScreenId.values()).filter(screen -> screen != ScreenId.PREFERENCES).toList();

    private final Map<ScreenId, ToggleButton> buttons = new EnumMap<>(ScreenId.class);

    private final Node name = Labels.of("Gavel", "title", "program-name");
    private final Region gap = new Region();
    private ScreenId front = ScreenId.CLUSTER;
    private boolean inEvent;
    private boolean hasSale;

    Rail(Consumer<ScreenId> open) {
        setId(Ids.RAIL);
        getStyleClass().add("rail");
        ToggleGroup group = new ToggleGroup();
        for (ScreenId screen : ScreenId.values()) {
            StackPane icon = new StackPane(icon(screen));
            icon.getStyleClass().add("rail-icon");
            ToggleButton button = new ToggleButton(screen.title(), icon);
            button.setId(Ids.rail(screen));
            button.setMaxWidth(Double.MAX_VALUE);
            button.getStyleClass().add("rail-button");
            button.setToggleGroup(group);
            button.setTooltip(new Tooltip());
            button.setOnAction(event -> open.accept(screen));
            buttons.put(screen, button);
        }
        VBox.setVgrow(gap, Priority.ALWAYS);
        fill();
    }

    /** Marks the button of the screen in front. */
    void select(ScreenId screen) {
        front = screen;
        buttons.get(screen).setSelected(true);
        fill();
    }

    /** Chooses the buttons for an event or for a plain cluster, which has a checkout only once it has a sale. */
    void arrange(boolean event, boolean sale) {
        if (event != inEvent || sale != hasSale) {
            inEvent = event;
            hasSale = sale;
            fill();
        }
    }

    private void fill() {
        boolean staff = inEvent && !front.isTechnical();
        List<ScreenId> top = staff ? EVENT : inEvent ? TECHNICAL : LAB;
        List<ScreenId> bottom = staff ? List.of(ScreenId.CLUSTER, ScreenId.PREFERENCES) : List.of(ScreenId.PREFERENCES);
        List<Node> parts = new ArrayList<>(List.of(name));
        top.forEach(screen -> parts.add(buttons.get(screen)));
        parts.add(gap);
        bottom.forEach(screen -> parts.add(buttons.get(screen)));
        if (!parts.equals(getChildren())) {
            getChildren().setAll(parts);
        }
        buttons.forEach((screen, button) -> {
            String title = title(screen);
            button.setText(title);
            button.setAccessibleText(title.replace('\n', ' ') + " screen");
            button.getTooltip().setText(KeyNames.in(title.replace('\n', ' ') + " (Ctrl+" + (screen.ordinal() + 1) + ")"));
            Visibility.show(screen == front || isOffered(screen), button);
        });
    }

    private boolean isOffered(ScreenId screen) {
        return switch (screen) {
            case CHECKOUT -> inEvent || hasSale;
            case OVERVIEW, GUESTS -> inEvent;
            case LEARN -> !inEvent;
            case CLUSTER, AUCTIONS, TIMELINE, CHARTS, PREFERENCES -> true;
        };
    }

    private String title(ScreenId screen) {
        if (!inEvent) {
            return screen.title();
        } else if (front.isTechnical()) {
            return screen == ScreenId.OVERVIEW ? "Back to\nthe event" : screen.title();
        }
        return screen == ScreenId.CLUSTER ? "Technical\nview" : screen.eventTitle();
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
case OVERVIEW -> new FontIcon(Feather.HOME);
case GUESTS -> new FontIcon(Feather.USERS);
        };
    }
}
