package org.gavel.desktop.screens.ring;

import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;

/** Shows the auction in the middle of a ring that has no bid panel beside it. Its text is sized to the room there. */
final class RingCentre extends VBox {
    private static final PseudoClass PAUSED = PseudoClass.getPseudoClass("paused");

    private static final double FONT_MIN = 10.5;
    /** The free radius, in font sizes, that the text needs. */
    private static final double RADIUS_EM = 6.6;

    private static final double HALF_HEIGHT_EM = 5;
    private static final double PRICE_EM = 2.86;
    /** The width of a character of the price, in its font size. */
    private static final double DIGIT_WIDTH = 0.66;

    private final Label title = Labels.of("", "auction-title");
    private final Label price = Labels.of("", "auction-price");
    private final Label clock = Labels.of("", "auction-clock");
    private final Label state = Labels.of("");
    private final Label others = Labels.of("", "auction-others");
    private CentreText text;

    RingCentre() {
        getStyleClass().add("ring-centre");
        state.setWrapText(true);
        getChildren().addAll(title, price, clock, state, others);
        setFillWidth(false);
        setMouseTransparent(true);
        setManaged(false);
    }

    /** Shows this text, and returns whether it must be placed again. */
    boolean show(CentreText now) {
        if (now.equals(text)) {
            return false;
        }
        if (text == null || !now.tone().equals(text.tone())) {
            state.getStyleClass().setAll("label", "auction-state", now.tone());
        }

        text = now;
        title.setText(now.title());
        price.setText(now.price());
        clock.setText(now.clock());
        clock.pseudoClassStateChanged(PAUSED, now.paused());
        state.setText(now.state());
        others.setText(now.others());
        return true;
    }

    void place(RingLayout layout) {
        double radius = layout.freeRadius();
        double width = layout.freeWidth();
        double fitting = Math.min(width / 2 / RADIUS_EM, radius / HALF_HEIGHT_EM);
        double font = Math.max(FONT_MIN, Math.min(Math.max(14, layout.em()), Math.rint(fitting)));
        double digits = Math.max(1, price.getText().length()) * DIGIT_WIDTH;
        setStyle("-fx-font-size: " + font + "px;");
        price.setStyle("-fx-font-size: " + Math.floor(Math.min(PRICE_EM * font, 0.9 * width / digits)) + "px;");
        title.setMaxWidth(0.85 * width);
        state.setMaxWidth(width);
        List<Label> lines = List.of(others, title, clock, state, price);
        lines.forEach(line -> Visibility.show(!line.getText().isEmpty(), line));
        applyCss();
        // In a small ring, the least important lines give way.
        for (int i = 0; i < lines.size() - 1 && prefHeight(width) > 1.7 * radius; i++) {
            Visibility.show(false, lines.get(i));
        }
        double needed = Math.min(width, Math.ceil(prefWidth(-1)));
        double height = prefHeight(needed);
        resizeRelocate(
                Math.rint(layout.centreX() - needed / 2), Math.rint(layout.centreY() - height / 2), needed, height);
    }
}
