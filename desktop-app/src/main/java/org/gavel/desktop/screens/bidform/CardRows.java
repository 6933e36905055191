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
        return getChildren().isEmpty()
                ? 1
                : Math.max(1, (int) ((width + GAP) / (getChildren().get(0).prefWidth(-1) + GAP)));
    }

    private double rowHeight() {
        return getChildren().stream()
                .mapToDouble(card -> card.prefHeight(-1))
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
        int columns = columns(width < 0 ? getWidth() : width);
        int rows = (getChildren().size() + columns - 1) / columns;
        return Math.max(0, rows * (rowHeight() + GAP) - GAP);
    }

    @Override
    protected void layoutChildren() {
        int columns = columns();
        double width = Math.floor((getWidth() + GAP) / columns - GAP);
        double height = snapSizeY(rowHeight());
        for (int i = 0; i < getChildren().size(); i++) {
            int row = i / columns;
            getChildren().get(i).resizeRelocate(i % columns * (width + GAP), row * (height + GAP), width, height);
        }
    }
}
