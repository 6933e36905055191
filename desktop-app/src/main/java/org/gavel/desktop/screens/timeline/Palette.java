package org.gavel.desktop.screens.timeline;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javafx.scene.Group;
import javafx.scene.control.Label;
import javafx.scene.paint.Color;
import javafx.scene.shape.Rectangle;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

/** Tells a canvas the colours and the font of the current theme, by means of invisible shapes that CSS styles. */
final class Palette extends Group {
    /** Each colour has a rule in timeline.css. */
    enum Ink {
        CARD,
        LINE,
        LIFELINE,
        TEXT,
        MUTED,
        SELECTION,
        BID,
        ELECTION,
        ELECTION_TEXT,
        CANDIDATE,
        SUSPICION,
        AUCTIONEER,
        MANAGER,
        ON_ROLE,
        GOOD,
        BAD
    }

    private static final double DEFAULT_FONT_PX = 14;
    private static final double LABEL_PX = 12;
    /** The most measured texts that are remembered; many more than a screen shows. */
    private static final int WIDTHS_MAX = 4_000;

    private final Map<Ink, Rectangle> probes = new EnumMap<>(Ink.class);
    private final Label fontProbe = new Label();
    private final Text ruler = new Text();
    private final Map<String, Double> widths = new HashMap<>();
    private Font plain;
    private Font bold;

    Palette(Runnable onChange) {
        setManaged(false);
        setVisible(false);
        for (Ink ink : Ink.values()) {
            Rectangle probe = new Rectangle();
            probe.getStyleClass()
                    .add("ink-" + ink.name().toLowerCase(Locale.ROOT).replace('_', '-'));
            probe.fillProperty().addListener(change -> onChange.run());
            probes.put(ink, probe);
            getChildren().add(probe);
        }
        getChildren().add(fontProbe);
        readFont();
        fontProbe.fontProperty().addListener((property, before, font) -> {
            readFont();
            onChange.run();
        });
    }

    private void readFont() {
        plain = Font.font(fontProbe.getFont().getFamily(), LABEL_PX);
        bold = Font.font(fontProbe.getFont().getFamily(), FontWeight.BOLD, LABEL_PX);
        widths.clear();
    }

    Color colour(Ink ink) {
        return (Color) probes.get(ink).getFill();
    }

    /** Returns the font size relative to the default. The whole diagram is scaled by it. */
    double unit() {
        return fontProbe.getFont().getSize() / DEFAULT_FONT_PX;
    }

    Font font(boolean isBold) {
        return isBold ? bold : plain;
    }

    double width(String text, boolean isBold) {
        if (widths.size() > WIDTHS_MAX) {
            widths.clear();
        }
        return widths.computeIfAbsent((isBold ? "b" : "p") + text, key -> {
            ruler.setFont(font(isBold));
            ruler.setText(text);
            return ruler.getLayoutBounds().getWidth();
        });
    }
}
