package org.gavel.desktop.ui;

import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.layout.HBox;

/** A row that puts its parts below each other when they do not fit side by side. */
public final class StackingRow extends HBox {
    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    private boolean fits(double width) {
        return width < 0 || computePrefWidth(-1) <= width;
    }

    @Override
    protected double computeMinWidth(double height) {
        return getChildren().stream()
                .mapToDouble(part -> part.minWidth(-1))
                .max()
                .orElse(0);
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        return fits(width)
                ? super.computePrefHeight(width)
                : getChildren().stream()
                        .mapToDouble(part -> snapSizeY(part.prefHeight(width)))
                        .sum();
    }

    @Override
    protected void layoutChildren() {
        if (fits(getWidth())) {
            super.layoutChildren();
            return;
        }
        double y = 0;
        for (Node part : getChildren()) {
            double height = snapSizeY(part.prefHeight(getWidth()));
            part.resizeRelocate(0, y, getWidth(), height);
            y += height;
        }
    }
}
