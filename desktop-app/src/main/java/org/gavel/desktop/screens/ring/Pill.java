package org.gavel.desktop.screens.ring;

import javafx.scene.control.Label;

/** A label that moves across the ring. It is positioned by its middle, and moving it causes no layout pass. */
final class Pill extends Label {
    private String look = "";

    Pill() {
        setManaged(false);
    }

    /**
     * Sets the text and the style classes. The pill must be in the scene, so that it can be measured.
     *
     * @param styles style classes, separated by spaces
     */
    void dress(String text, String styles) {
        if (!text.equals(getText()) || !styles.equals(look)) {
            look = styles;
            setText(text);
            getStyleClass().setAll(("label " + styles).split(" "));
            applyCss();
            autosize();
            // A label draws its text only after a layout, and the scene's own pass may not reach a moving pill.
            layout();
        }
    }

    /** Uses whole pixels, which keeps the text sharp. */
    void centreAt(double x, double y) {
        setTranslateX(Math.rint(x - getWidth() / 2));
        setTranslateY(Math.rint(y - getHeight() / 2));
    }
}
