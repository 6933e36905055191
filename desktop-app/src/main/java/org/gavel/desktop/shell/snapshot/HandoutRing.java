package org.gavel.desktop.shell.snapshot;

import java.util.List;
import javafx.geometry.Point2D;
import javafx.geometry.Pos;
import javafx.geometry.Rectangle2D;
import javafx.scene.Group;
import javafx.scene.layout.Pane;
import javafx.scene.shape.QuadCurve;
import org.gavel.desktop.shell.snapshot.Handout.Seat;

/** Draws a group's ring clockwise from its winner at the top. A large ring is tall, so that each name has a line. */
final class HandoutRing extends Pane {
    static final double WIDTH = 330;

    private static final int FEW = 6;
    private static final int MANY = 44;
    private static final double LABEL_HEIGHT = 30;
    private static final double GAP = 5;

    private final List<Seat> seats;
    private final double radius;
    private final double halfWidth;
    private final double halfHeight;

    HandoutRing(List<Seat> seats) {
        this.seats = seats;
        radius = seats.size() <= FEW ? 22 : seats.size() <= MANY ? 15 : 5;
        halfWidth = seats.size() <= FEW ? 52 : 38;
        halfHeight = seats.size() <= FEW
                ? Math.max(60, 18.0 * seats.size())
                : seats.size() * (seats.size() <= MANY ? 10.5 : 4.5);
        setMinSize(WIDTH, 2 * (halfHeight + radius + LABEL_HEIGHT + GAP));
        setPrefSize(WIDTH, getMinHeight());
        for (int seat = 0; seat < seats.size(); seat++) {
            addArrows(seat);
            addSeat(seat);
        }
    }

    /** The seats are evenly spaced from top to bottom, down the right side and up the left. */
    private Point2D place(int seat) {
        double down = 2.0 * Math.min(seat, seats.size() - seat) / seats.size();
        double y = 2 * down - 1;
        double x = Math.pow(1 - y * y, 0.25) * (2 * seat < seats.size() ? 1 : -1);
        return new Point2D(WIDTH / 2 + halfWidth * x, getMinHeight() / 2 + halfHeight * y);
    }

    private void addArrows(int seat) {
        int next = (seat + 1) % seats.size();
        int taker = next;
        while (taker != seat && seats.get(taker).isSkipped()) {
            taker = (taker + 1) % seats.size();
        }
        boolean sends = !seats.get(seat).isSkipped();
        if (next != seat) {
            // The two arrows of a ring of two would cover each other if they were straight.
            addArrow(
                    place(seat),
                    place(next),
                    seats.size() == 2 ? -halfWidth : 0,
                    sends && taker == next ? "link" : "unused");
        }
        if (sends && taker != next && taker != seat) {
            addArrow(
                    place(seat), place(taker), seats.size() > FEW ? 3 * radius : seats.size() > 4 ? radius : 0, "link");
        }
    }

    /** @param bend how far the arrow is pulled to its right, which is towards the middle */
    private void addArrow(Point2D from, Point2D to, double bend, String style) {
        Point2D along = to.subtract(from).normalize();
        Point2D pull = from.midpoint(to).add(new Point2D(-along.getY(), along.getX()).multiply(bend));
        Point2D start = from.add(pull.subtract(from).normalize().multiply(radius + 1));
        Point2D tip = to.add(pull.subtract(to).normalize().multiply(radius + 1));
        QuadCurve shaft = new QuadCurve(start.getX(), start.getY(), pull.getX(), pull.getY(), tip.getX(), tip.getY());
        getChildren()
                .add(HandoutShapes.styled(
                        new Group(HandoutShapes.styled(shaft, "shaft"), HandoutShapes.head(pull, tip)),
                        "handout-arrow",
                        style));
    }

    private void addSeat(int index) {
        Seat seat = seats.get(index);
        Point2D place = place(index);
        boolean holdsId = seats.size() <= MANY;
        String id = seat.uid().shortForm();
        getChildren()
                .add(HandoutShapes.centred(
                        HandoutShapes.disc(
                                holdsId ? id : "",
                                radius,
                                "seat",
                                seat.isSkipped() ? "skipped" : index == 0 ? "winner" : "member",
                                seats.size() <= FEW ? "large" : "small"),
                        place));
        double top = place.getY() - LABEL_HEIGHT;
        double edge = radius + GAP;
        Pos side = index == 0 || 2 * index == seats.size()
                ? Pos.CENTER
                : 2 * index < seats.size() ? Pos.CENTER_LEFT : Pos.CENTER_RIGHT;
        Rectangle2D area =
                switch (side) {
                    case CENTER_LEFT ->
                        new Rectangle2D(place.getX() + edge, top, WIDTH - place.getX() - edge, 2 * LABEL_HEIGHT);
                    case CENTER_RIGHT -> new Rectangle2D(0, top, place.getX() - edge, 2 * LABEL_HEIGHT);
                    default -> new Rectangle2D(0, index == 0 ? 0 : getMinHeight() - LABEL_HEIGHT, WIDTH, LABEL_HEIGHT);
                };
        getChildren()
                .add(
                        holdsId
                                ? HandoutShapes.words(area, side, seat.name(), seat.note())
                                : HandoutShapes.words(
                                        area, side, id + (seat.isSkipped() ? " (skipped) " : " ") + seat.name(), ""));
    }
}
