package org.gavel.desktop.ui;

import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.Tooltip;

/** Creates labels that differ in how they behave when space is short. */
public final class Labels {
    /** The key of the property that marks a label as holding only what a user wrote. */
    public static final String USER_TEXT = "user-text";

    private Labels() {}

    /** Creates a label for a user's title or name, which may be shortened. */
    public static Label shortenable(String text, String... styles) {
        Label label = of(text, styles);
        allowShortening(label);
        return label;
    }

    /** Gives each label a tooltip with its whole text. Gavel's own words and amounts must fit instead. */
    public static void allowShortening(Labeled... labels) {
        for (Labeled label : labels) {
            Tooltip whole = new Tooltip();
            whole.getStyleClass().add("telling");
            whole.textProperty().bind(label.textProperty());
            label.tooltipProperty().bind(label.textProperty().map(text -> text.isEmpty() ? null : whole));
            label.getProperties().put(USER_TEXT, true);
        }
    }

    /** Creates a plain label with these style classes. */
    public static Label of(String text, String... styles) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styles);
        return label;
    }

    /** Creates a single-line label that is never truncated, because a truncated amount would be misread. */
    public static Label untruncated(String text, String... styles) {
        Label label = of(text, styles);
        label.setMinWidth(Label.USE_PREF_SIZE);
        return label;
    }

    /** Creates a label that wraps onto as many lines as it needs. */
    public static Label wrapping(String text, String... styles) {
        Label label = of(text, styles);
        label.setWrapText(true);
        label.setMinHeight(Label.USE_PREF_SIZE);
        return label;
    }
}
