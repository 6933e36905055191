package org.gavel.desktop.screens.sale.projector;

import javafx.geometry.Orientation;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;

/** A text that wraps and shrinks until all of it fits, because an audience can neither scroll nor see a tooltip. */
final class FittedLabel extends Region {
    /** The size changes in steps of this many per cent, so that it stays put while a clock beside it runs. */
    private static final int STEP_PERCENT = 5;

    private static final int FULL_PERCENT = 100;
    private static final double UNLIMITED_PX = 1e6;

    private final Label label;
    private final Scale scale = new Scale();
    private final double lines;
    private final int percentMin;

    /**
     * @param lines the height that it asks for at most, in lines of the full size, unless even the smallest needs more
     * @param percentMin the smallest size
     */
    FittedLabel(String style, double lines, int percentMin) {
        this.lines = lines;
        this.percentMin = percentMin;
        label = Labels.of("", style);
        label.setWrapText(true);
        label.getTransforms().add(scale);
        getChildren().add(label);
        setMinWidth(0);
        setPrefWidth(0);
    }

    void setText(String text) {
        label.setText(ReadingOrder.leftToRight(text));
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefHeight(double width) {
        double lineHeight = label.prefHeight(UNLIMITED_PX);
        return width <= 0 ? lineHeight : Math.ceil(heightAt(factor(width, lines * lineHeight), width));
    }

    @Override
    protected void layoutChildren() {
        double factor = factor(getWidth(), getHeight());
        double height = Math.min(getHeight(), heightAt(factor, getWidth()));
        scale.setX(factor);
        scale.setY(factor);
        label.resizeRelocate(
                0, (getHeight() - height) / 2, Math.floor(getWidth() / factor), Math.ceil(height / factor));
    }

    private double factor(double width, double height) {
        int percent = FULL_PERCENT;
        while (percent > percentMin && heightAt((double) percent / FULL_PERCENT, width) > height) {
            percent -= STEP_PERCENT;
        }
        return (double) percent / FULL_PERCENT;
    }

    private double heightAt(double factor, double width) {
        return label.prefHeight(Math.floor(width / factor)) * factor;
    }
}
