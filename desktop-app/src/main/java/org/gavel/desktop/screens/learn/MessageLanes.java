package org.gavel.desktop.screens.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Line;
import javafx.scene.shape.Polygon;
import org.gavel.desktop.screens.learn.lesson.Diagram;
import org.gavel.desktop.screens.learn.lesson.Diagram.Arrow;
import org.gavel.desktop.screens.learn.lesson.Diagram.Lane;
import org.gavel.desktop.ui.Labels;

/** A message diagram: one lifeline for each party, and the latest arrows that fit, from top to bottom. */
final class MessageLanes extends Pane {
    private static final double HEAD_EM = 2.5;
    private static final double ROW_MIN_EM = 1.75;
    private static final double ROW_MAX_EM = 3.4;
    private static final double TIP_EM = 0.6;
    /** The rows that it asks for. It shows more if it gets more room. */
    private static final int ROWS = 4;

    private Diagram diagram = Diagram.NONE;
    private double em;

    MessageLanes() {
        getStyleClass().add("message-lanes");
        setMinSize(0, 0);
        setPrefWidth(0);
        widthProperty().addListener(change -> draw());
        heightProperty().addListener(change -> draw());
    }

    void setFontSize(double px) {
        em = px;
        setPrefHeight((HEAD_EM + ROWS * ROW_MIN_EM + TIP_EM) * em + 1);
        draw();
    }

    void show(Diagram next) {
        diagram = next;
        draw();
    }

    private void draw() {
        getChildren().clear();
        if (diagram.lanes().isEmpty() || getWidth() <= 0) {
            return;
        }
        double width = getWidth() / diagram.lanes().size();
        for (Lane lane : diagram.lanes()) {
            double x = laneX(lane.name());
            text(lane.name(), x, 0, width, "strong");
            text(lane.role(), x, em * HEAD_EM / 2, width, "caption");
            add(new Line(x, HEAD_EM * em, x, getHeight()), "lifeline");
        }
        double room = getHeight() - (HEAD_EM + TIP_EM) * em;
        List<Arrow> arrows = diagram.arrows();
        int count = Math.min(arrows.size(), Math.max(1, (int) (room / (ROW_MIN_EM * em))));
        double rowHeight = Math.min(ROW_MAX_EM * em, room / Math.max(1, count));
        List<Integer> shown = rows(arrows, count);
        for (int row = 0; row < count; row++) {
            double y = Math.round(HEAD_EM * em + (row + 1) * rowHeight);
            draw(arrows.get(shown.get(row)), y, row == count - 1 ? "newest" : "earlier");
            int omitted = row == 0 ? 0 : shown.get(row) - shown.get(row - 1) - 1;
            if (omitted > 0) {
                text(omitted + " not shown", width / 4, y - rowHeight / 2 - em * TIP_EM, width / 2, "caption");
            }
        }
        // The children are replaced during layout when the size changes, after the scene has applied its styles.
        applyCss();
    }

    /** Returns the indices of the arrows to show: the latest ones, of which the oldest gives way to the latest loss. */
    static List<Integer> rows(List<Arrow> arrows, int count) {
        int first = arrows.size() - count;
        List<Integer> rows =
                new ArrayList<>(IntStream.range(first, arrows.size()).boxed().toList());
        IntStream.range(0, arrows.size())
                .filter(index -> !arrows.get(index).lostFor().isEmpty())
                .max()
                .ifPresent(lost -> {
                    if (lost < first && count > 1) {
                        rows.set(0, lost);
                    }
                });
        return rows;
    }

    private void draw(Arrow arrow, double y, String age) {
        double tip = TIP_EM * em;
        for (String from : arrow.from()) {
            for (String to : arrow.to()) {
                double start = laneX(from);
                double direction = Math.signum(laneX(to) - start);
                if (arrow.lostFor().contains(to)) {
                    double end = laneX(to) - direction * 2 * tip;
                    add(new Line(start, y, end, y), "message", "lost");
                    add(new Line(end - tip / 2, y - tip / 2, end + tip / 2, y + tip / 2), "cross");
                    add(new Line(end - tip / 2, y + tip / 2, end + tip / 2, y - tip / 2), "cross");
                } else {
                    double base = laneX(to) - direction * tip;
                    add(new Line(start, y, base, y), "message", age);
                    add(new Polygon(laneX(to), y, base, y - tip / 2, base, y + tip / 2), "tip", age);
                }
            }
            add(new Circle(laneX(from), y, tip / 2 - 1), "tip", age);
        }
        // The label goes into the gap beside the party that the messages have in common.
        boolean oneSender = arrow.from().size() == 1;
        double hub = laneX((oneSender ? arrow.from() : arrow.to()).get(0));
        double side =
                Stream.concat(arrow.from().stream(), arrow.to().stream()).anyMatch(name -> laneX(name) < hub) ? -1 : 1;
        double gap = getWidth() / diagram.lanes().size();
        text(arrow.label(), hub + side * gap / 2, y - em - tip / 2 - 1, 2 * gap, "message-label", age);
    }

    private double laneX(String name) {
        int lane = diagram.lanes().stream().map(Lane::name).toList().indexOf(name);
        return Math.round(
                (Math.max(0, lane) + 0.5) * getWidth() / diagram.lanes().size());
    }

    private void text(String text, double centreX, double top, double width, String... styles) {
        Label label = Labels.of(text, styles);
        label.setAlignment(Pos.CENTER);
        label.setPrefWidth(width);
        label.relocate(centreX - width / 2, top);
        getChildren().add(label);
    }

    private void add(Node shape, String... styles) {
        shape.getStyleClass().addAll(styles);
        getChildren().add(shape);
    }
}
