package org.gavel.desktop.shell.snapshot;

import javafx.geometry.Point2D;
import javafx.geometry.Pos;
import javafx.geometry.Rectangle2D;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Line;
import javafx.scene.shape.Polygon;
import javafx.scene.text.Text;
import javafx.scene.text.TextAlignment;
import javafx.scene.text.TextBoundsType;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;

/** Creates the small shapes of a handout. Their styles are in {@code handout.css}. */
final class HandoutShapes {
    static final double NUMBER_RADIUS = 9.5;

    private static final double HEAD_LENGTH = 7;
    private static final double HEAD_WIDTH = 2.8;

    private HandoutShapes() {}

    static <T extends Node> T styled(T node, String... styles) {
        node.getStyleClass().addAll(styles);
        return node;
    }

    static Line line(Point2D from, Point2D to, String... styles) {
        return styled(new Line(from.getX(), from.getY(), to.getX(), to.getY()), styles);
    }

    static Group arrow(Point2D from, Point2D to, String style) {
        return styled(new Group(line(from, to, "shaft"), head(from, to)), "handout-arrow", style);
    }

    /** Returns the head of an arrow that arrives from this direction. */
    static Polygon head(Point2D from, Point2D tip) {
        Point2D along = tip.subtract(from).normalize();
        Point2D base = tip.subtract(along.multiply(HEAD_LENGTH));
        Point2D across = new Point2D(-along.getY(), along.getX()).multiply(HEAD_WIDTH);
        return styled(
                new Polygon(
                        tip.getX(),
                        tip.getY(),
                        base.getX() + across.getX(),
                        base.getY() + across.getY(),
                        base.getX() - across.getX(),
                        base.getY() - across.getY()),
                "head");
    }

    /** Returns a circle around a few characters. */
    static StackPane disc(String text, double radius, String... styles) {
        Text label = styled(new Text(text), "disc-text");
        label.setBoundsType(TextBoundsType.VISUAL);
        StackPane disc = styled(new StackPane(styled(new Circle(radius), "disc"), label), styles);
        disc.setMinSize(2 * radius, 2 * radius);
        disc.setPrefSize(2 * radius, 2 * radius);
        disc.setMaxSize(2 * radius, 2 * radius);
        return disc;
    }

    /** Returns a message's number. It is filled if the message carries the winner's ID. */
    static StackPane number(Handout.Row row) {
        return disc(
                String.valueOf(row.number()),
                NUMBER_RADIUS,
                "number",
                row.isWinners() ? "filled" : "hollow",
                row.number() > 99 ? "long" : "short");
    }

    static StackPane centred(StackPane disc, Point2D centre) {
        disc.relocate(centre.getX() - disc.getPrefWidth() / 2, centre.getY() - disc.getPrefHeight() / 2);
        return disc;
    }

    /** Returns lines of text within this area. One that is too long is shortened, and the empty ones are left out. */
    static VBox words(Rectangle2D area, Pos alignment, String strong, String plain) {
        VBox words = new VBox();
        if (!strong.isEmpty()) {
            words.getChildren().add(Labels.shortenable(ReadingOrder.leftToRight(strong), "name"));
        }
        if (!plain.isEmpty()) {
            Label note = Labels.wrapping(plain, "note");
            note.setAlignment(alignment);
            note.setTextAlignment(TextAlignment.valueOf(alignment.getHpos().name()));
            words.getChildren().add(note);
        }
        words.setAlignment(alignment);
        words.setMinSize(area.getWidth(), area.getHeight());
        words.setPrefSize(area.getWidth(), area.getHeight());
        words.relocate(area.getMinX(), area.getMinY());
        return words;
    }
}
