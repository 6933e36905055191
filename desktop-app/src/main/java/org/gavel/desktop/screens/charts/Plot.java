package org.gavel.desktop.screens.charts;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.layout.Region;
import javafx.scene.shape.ClosePath;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;
import javafx.scene.shape.PathElement;
import javafx.scene.text.Text;
import org.gavel.desktop.screens.charts.TimeSeries.Point;
import org.gavel.node.text.Durations;

/** Draws one time series with its axes and markers. The line is broken wherever the figure was unknown. */
final class Plot extends Region {
    private static final int VALUE_STEPS = 4;
    private static final int TIME_STEPS_MAX = 6;
    // These distances are in multiples of the height of an axis label.
    private static final double LEFT = 2.4;
    private static final double BOTTOM = 1.4;
    private static final double TIME_LABEL_WIDTH = 4.5;
    private static final double GAP = 0.4;
    private static final double TICK = 0.8;

    private final Path grid = path("grid-lines");
    private final Path area = path("area");
    private final Path line = path("line");
    private final Path dots = path("dots");
    private final Path ticks = path("bid-ticks");
    private final MarkerLayer markerLayer;
    private final List<Text> labels = new ArrayList<>();
    private List<Point> points = List.of();
    private List<Long> tickTimesMs = List.of();
    private long fromMs;
    private long toMs = 1;
    private int labelsUsed;
    private double left;
    private double top;
    private double bottom;
    private double max;

    Plot(MarkerLayer markerLayer) {
        this.markerLayer = markerLayer;
        getStyleClass().add("plot");
        markerLayer.setManaged(false);
        getChildren().addAll(grid, markerLayer, area, line, dots, ticks);
        label("");
        setMinSize(0, 0);
        setPrefSize(0, 0);
    }

    private static Path path(String style) {
        Path path = new Path();
        path.getStyleClass().add(style);
        path.setManaged(false);
        path.setMouseTransparent(true);
        return path;
    }

    void show(List<Point> newPoints, List<Marker> markers, long newFromMs, long newToMs) {
        points = newPoints;
        fromMs = newFromMs;
        toMs = newToMs;
        markerLayer.show(markers, fromMs, toMs);
        requestLayout();
    }

    /** Marks single moments on the time axis. */
    void showTicks(List<Long> timesMs) {
        tickTimesMs = timesMs;
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        double em = labels.get(0).getLayoutBounds().getHeight();
        left = Math.round(LEFT * em);
        top = Math.round(markerLayer.namesHeight(em));
        bottom = Math.round(getHeight() - BOTTOM * em);
        labelsUsed = 0;
        drawValueAxis(em);
        drawTimeAxis(em);
        for (int i = 0; i < labels.size(); i++) {
            labels.get(i).setVisible(i < labelsUsed);
        }
        drawSeries();
        drawTicks(em);
        markerLayer.resizeRelocate(left, 0, Math.max(0, getWidth() - left), Math.max(0, bottom));
        markerLayer.arrange(em);
    }

    private void drawValueAxis(double em) {
        double highest = points.stream().mapToDouble(Point::value).max().orElse(0);
        double step = Scale.valueStep(highest, (int) Math.max(1, Math.min(VALUE_STEPS, (bottom - top) / em)));
        int steps = (int) Math.ceil((highest > 0 ? highest : 1) / step);
        max = steps * step;
        List<PathElement> lines = new ArrayList<>();
        for (int i = 0; i <= steps; i++) {
            double y = Math.round(y(i * step)) + 0.5;
            lines.addAll(List.of(new MoveTo(left, y), new LineTo(getWidth() - 1, y)));
            Text text = label(Scale.label(i * step));
            text.relocate(left - GAP * em - text.getLayoutBounds().getWidth(), y - em / 2);
        }
        grid.getElements().setAll(lines);
    }

    private void drawTimeAxis(double em) {
        int steps = (int) Math.max(1, Math.min(TIME_STEPS_MAX, (getWidth() - left) / (TIME_LABEL_WIDTH * em)));
        long stepMs = Scale.timeStepMs(toMs - fromMs, steps);
        for (long agoMs = 0; agoMs <= toMs - fromMs; agoMs += stepMs) {
            Text text = label(agoMs == 0 ? "now" : "−" + Durations.clock(agoMs));
            double width = text.getLayoutBounds().getWidth();
            text.relocate(Math.min(getWidth() - width, x(toMs - agoMs) - width / 2), bottom + GAP * em);
        }
    }

    private void drawSeries() {
        List<PathElement> stroke = new ArrayList<>();
        List<PathElement> fill = new ArrayList<>();
        List<PathElement> ends = new ArrayList<>();
        for (int i = 0; i < points.size(); i++) {
            double x = x(points.get(i).atMs());
            double y = y(points.get(i).value());
            if (i == 0 || points.get(i).afterGap()) {
                stroke.add(new MoveTo(x, y));
                fill.add(new MoveTo(x, bottom));
            }
            stroke.add(new LineTo(x, y));
            fill.add(new LineTo(x, y));
            if (i == points.size() - 1 || points.get(i + 1).afterGap()) {
                fill.addAll(List.of(new LineTo(x, bottom), new ClosePath()));
                ends.addAll(List.of(new MoveTo(x, y), new LineTo(x, y))); // The round cap makes this a dot.
            }
        }
        line.getElements().setAll(stroke);
        area.getElements().setAll(fill);
        dots.getElements().setAll(ends);
    }

    private void drawTicks(double em) {
        List<PathElement> lines = new ArrayList<>();
        tickTimesMs.stream()
                .mapToLong(atMs -> Math.round(x(atMs)))
                .distinct()
                .forEach(x -> lines.addAll(List.of(new MoveTo(x, bottom), new LineTo(x, bottom - TICK * em))));
        ticks.getElements().setAll(lines);
    }

    private Text label(String words) {
        if (labelsUsed == labels.size()) {
            Text added = new Text();
            added.getStyleClass().add("caption");
            added.setManaged(false);
            labels.add(added);
            getChildren().add(added);
            added.applyCss();
        }
        Text text = labels.get(labelsUsed++);
        text.setText(words);
        return text;
    }

    private double x(long atMs) {
        return left + (getWidth() - left) * (atMs - fromMs) / (toMs - fromMs);
    }

    private double y(double value) {
        return bottom - Math.max(0, bottom - top) * value / max;
    }
}
