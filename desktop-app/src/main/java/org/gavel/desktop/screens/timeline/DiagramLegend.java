package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Group;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.transform.Scale;
import org.gavel.desktop.ui.Labels;

/** Explains the diagram's lines and symbols. */
final class DiagramLegend extends FlowPane {
    private static final double HEIGHT = 20;
    private static final double MIDDLE = HEIGHT / 2;
    private static final double LINE_WIDTH = 22;
    private static final double SYMBOL_WIDTH = 16;
    private static final double SYMBOL_SCALE = 0.72;

    private record Swatch(Canvas canvas, double width, double scale, Consumer<Pen> drawing) {}

    private final List<Swatch> swatches = new ArrayList<>();
    private final Palette palette = new Palette(this::paint);
    private final double sharpness;

    /** Creates a legend that draws {@code sharpness} pixels per pixel of the layout. */
    DiagramLegend(double sharpness) {
        this.sharpness = sharpness;
        getStyleClass().add("diagram-legend");
        getChildren().add(palette);
        add("Auctioneer", LINE_WIDTH, 1, pen -> pen.line(2, MIDDLE, LINE_WIDTH - 2, MIDDLE, Palette.Ink.AUCTIONEER, 4));
        add("Manager", LINE_WIDTH, 1, pen -> {
            pen.line(1, MIDDLE - 1.75, LINE_WIDTH - 1, MIDDLE - 1.75, Palette.Ink.MANAGER, 1.5);
            pen.line(1, MIDDLE + 1.75, LINE_WIDTH - 1, MIDDLE + 1.75, Palette.Ink.MANAGER, 1.5);
        });
        arrow("Message", Pen.SOLID);
        arrow("Reply", Pen.REPLY);
        arrow("Announcement", Pen.ANNOUNCEMENT);
        add("Lost", LINE_WIDTH, 1, pen -> pen.lost(1, MIDDLE, LINE_WIDTH - 5, MIDDLE));
        symbol("Down", Symbol.CRASH);
        symbol("Suspicion", Symbol.SUSPICION);
        symbol("Token discarded", Symbol.DISCARD);
        Label stretched = add("1 ms, stretched", LINE_WIDTH, 1, pen -> {
            pen.line(1, MIDDLE + 2, LINE_WIDTH - 1, MIDDLE + 2, Palette.Ink.LIFELINE, 2);
            pen.line(0.5, MIDDLE - 3, 0.5, MIDDLE + 2, Palette.Ink.MUTED, 1);
        });
        stretched.setTooltip(new Tooltip("On the time axis, a millisecond is as wide as its messages need."));
    }

    private void arrow(String name, double[] dashes) {
        add(name, LINE_WIDTH, 1, pen -> pen.arrow(1, MIDDLE, LINE_WIDTH, MIDDLE, 0, Palette.Ink.MUTED, dashes));
    }

    private void symbol(String name, Symbol symbol) {
        double x = SYMBOL_WIDTH / 2 / SYMBOL_SCALE;
        add(name, SYMBOL_WIDTH, SYMBOL_SCALE, pen -> pen.symbol(symbol, x, MIDDLE / SYMBOL_SCALE, Palette.Ink.MUTED));
    }

    private Label add(String name, double width, double scale, Consumer<Pen> drawing) {
        Canvas canvas = new Canvas();
        canvas.getTransforms().add(new Scale(1 / sharpness, 1 / sharpness));
        swatches.add(new Swatch(canvas, width, scale, drawing));
        Label label = Labels.of(name, "caption");
        label.setGraphic(new Group(canvas));
        getChildren().add(label);
        return label;
    }

    private void paint() {
        double unit = palette.unit() * sharpness;
        for (Swatch swatch : swatches) {
            swatch.canvas().setWidth(swatch.width() * unit);
            swatch.canvas().setHeight(HEIGHT * unit);
            GraphicsContext graphics = swatch.canvas().getGraphicsContext2D();
            graphics.clearRect(0, 0, swatch.width() * unit, HEIGHT * unit);
            graphics.save();
            graphics.scale(unit * swatch.scale(), unit * swatch.scale());
            swatch.drawing().accept(new Pen(graphics, palette));
            graphics.restore();
        }
    }
}
