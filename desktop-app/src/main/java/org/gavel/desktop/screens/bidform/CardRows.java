package org.gavel.desktop.screens.bidform;

import javafx.geometry.Orientation;
import javafx.scene.layout.Pane;

/** Lays out cards in as many equal columns as fit. */
final class CardRows extends Pane {
    private static final double GAP = 16;

    /** Returns the number of columns at the current width. */
    int columns() {
        return columns(getWidth());
    }

    private int columns(double width) {
        double cardWidth = getChildren().stream()
                .mapToDouble(card -> Math.max(card.minWidth(-1), card.prefWidth(-1)))
                .max()
                .orElse(width);
        return Math.max(1, (int) ((width + GAP) / (cardWidth + GAP)));
    }

    private double cardWidth(double width) {
        return Math.floor((width + GAP) / columns(width) - GAP);
    }

    private double rowHeight(double cardWidth) {
        return getChildren().stream()
                .mapToDouble(card -> card.prefHeight(cardWidth))
                .max()
                .orElse(0);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefWidth(double height) {
        return 0;
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        double available = width < 0 ? getWidth() : width;
        int columns = columns(available);
        int rows = (getChildren().size() + columns - 1) / columns;
        return Math.max(0, rows * (rowHeight(cardWidth(available)) + GAP) - GAP);
    }

    @Override
    protected void layoutChildren() {
        int columns = columns();
        double width = cardWidth(getWidth());
        double height = snapSizeY(rowHeight(width));
        for (int i = 0; i < getChildren().size(); i++) {
            int row = i / columns;
            getChildren().get(i).resizeRelocate(i % columns * (width + GAP), row * (height + GAP), width, height);
        }
    }
}
