package org.gavel.desktop.screens.sale.history;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Line;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;
import javafx.scene.shape.PathElement;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.TimeOfDay;

/** The price over the time of day, as steps: it stands until the next bid. */
public final class PriceChart extends Pane {
    private static final double MARGIN_MIN = 56;
    private static final double LABEL_GAP = 8;
    private static final double BOTTOM = 20;
    private static final double TOP = 8;
    private static final double RIGHT = 8;

    private final Path path = new Path();
    private final Line floor = new Line();
    private final Label highest = label();
    private final Label lowest = label();
    private final Label begin = label();
    private final Label end = label();
    private List<PriceStep> steps = List.of();
    private long untilMs;
    private MoneyFormat money = MoneyFormat.PLAIN;
    private double margin = MARGIN_MIN;

    public PriceChart() {
        super();
        setId(Ids.Auctions.PRICE_CHART);
        getStyleClass().add("price-chart");
        path.getStyleClass().add("price-line");
        floor.getStyleClass().add("price-floor");
        path.setManaged(false);
        floor.setManaged(false);
        getChildren().addAll(floor, path, highest, lowest, begin, end);
        setMinHeight(72);
        setPrefHeight(96);
    }

    private static Label label() {
        return Labels.of("", "subtle", "axis");
    }

    /** @param nowMs the time of day; the last price stands until then */
    void show(List<PriceStep> newSteps, long nowMs, MoneyFormat format) {
        money = format;
        if (newSteps.equals(steps) && nowMs / 1_000 == untilMs / 1_000) {
            return;
        }
        steps = newSteps;
        untilMs = nowMs;
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        boolean any = !steps.isEmpty();
        for (Label label : List.of(highest, lowest, begin, end)) {
            label.setVisible(any);
        }
        path.getElements().clear();
        if (any) {
            highest.setText(money.format(steps.get(steps.size() - 1).priceCents()));
            margin = Math.max(MARGIN_MIN, highest.prefWidth(-1) + LABEL_GAP);
        }
        double width = getWidth() - margin - RIGHT;
        double height = getHeight() - TOP - BOTTOM;
        floor.setStartX(margin);
        floor.setEndX(margin + width);
        floor.setStartY(TOP + height);
        floor.setEndY(TOP + height);
        if (any && width > 0 && height > 0) {
            draw(width, height);
        }
        setAccessibleText(any ? "price from " + lowest.getText() + " to " + highest.getText() : "");
    }

    private void draw(double width, double height) {
        long from = steps.get(0).timeMs();
        long until = Math.max(untilMs, steps.get(steps.size() - 1).timeMs());
        long low = steps.get(0).priceCents();
        long high = steps.get(steps.size() - 1).priceCents();
        double perMs = width / Math.max(1, until - from);
        double perCent = height / Math.max(1, high - low);
        List<PathElement> elements = path.getElements();
        double y = TOP + height;
        for (PriceStep step : steps) {
            double x = margin + (step.timeMs() - from) * perMs;
            double next = TOP + height - (step.priceCents() - low) * perCent;
            elements.add(elements.isEmpty() ? new MoveTo(x, next) : new LineTo(x, y));
            elements.add(new LineTo(x, next));
            y = next;
        }
        elements.add(new LineTo(margin + width, y));
        place(highest, highest.getText(), true, high > low ? TOP : TOP + height);
        lowest.setVisible(high > low);
        place(lowest, money.format(low), true, TOP + height);
        place(begin, TimeOfDay.toTheSecond(from), false, margin);
        place(end, TimeOfDay.toTheSecond(until), false, margin + width);
    }

    private void place(Label label, String text, boolean left, double at) {
        label.setText(text);
        label.autosize();
        if (left) {
            label.relocate(Math.max(0, margin - LABEL_GAP - label.getWidth()), Math.max(0, at - label.getHeight() / 2));
        } else {
            double middle = at - (at > margin ? label.getWidth() : 0);
            label.relocate(middle, label.getParent().getLayoutBounds().getHeight() - label.getHeight());
        }
    }
}
