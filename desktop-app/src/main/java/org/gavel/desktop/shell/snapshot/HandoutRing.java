package org.gavel.desktop.shell.snapshot;

import java.util.List;
import javafx.geometry.Point2D;
import org.gavel.desktop.shell.snapshot.Handout.Seat;
import org.gavel.protocol.identity.Uid;

/**
 * Draws a group's ring clockwise from its first seat at the top. A large ring is tall, so that each name has a line.
 */
final class HandoutRing {
    private static final double WIDTH = 330;
    private static final int FEW = 6;
    private static final int MANY = 44;
    private static final double LABEL_HEIGHT = 30;
    private static final double GAP = 5;

    private final List<Seat> seats;
    private final double radius;
    private final double halfWidth;
    private final double halfHeight;
    private final double height;
    private final Svg svg;

    private HandoutRing(List<Seat> seats) {
        this.seats = seats;
        radius = seats.size() <= FEW ? 22 : seats.size() <= MANY ? 15 : 5;
        halfWidth = seats.size() <= FEW ? 52 : 38;
        halfHeight = seats.size() <= FEW
                ? Math.max(60, 18.0 * seats.size())
                : seats.size() * (seats.size() <= MANY ? 10.5 : 4.5);
        height = 2 * (halfHeight + radius + LABEL_HEIGHT + GAP);
        svg = new Svg(WIDTH, height);
    }

    /** @param winner the node to highlight, or {@link Uid#NOBODY} */
    static String of(List<Seat> seats, Uid winner) {
        HandoutRing ring = new HandoutRing(seats);
        for (int seat = 0; seat < seats.size(); seat++) {
            ring.addArrows(seat);
            ring.addSeat(seat, winner);
        }
        return ring.svg.end();
    }

    /** The seats are evenly spaced from top to bottom, down the right side and up the left. */
    private Point2D place(int seat) {
        double down = 2.0 * Math.min(seat, seats.size() - seat) / seats.size();
        double y = 2 * down - 1;
        double x = Math.pow(1 - y * y, 0.25) * (2 * seat < seats.size() ? 1 : -1);
        return new Point2D(WIDTH / 2 + halfWidth * x, height / 2 + halfHeight * y);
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
        svg.arrow(start, pull, tip, style);
    }

    private void addSeat(int index, Uid winner) {
        Seat seat = seats.get(index);
        Point2D place = place(index);
        boolean holdsId = seats.size() <= MANY;
        String id = seat.uid().shortForm();
        String part = seat.isSkipped() ? "skipped" : seat.uid().equals(winner) ? "winner" : "member";
        svg.disc(holdsId ? id : "", place, radius, "seat " + part + (seats.size() <= FEW ? " large" : " small"));
        String name = holdsId ? seat.name() : id + (seat.isSkipped() ? " (skipped) " : " ") + seat.name();
        String note = holdsId ? seat.note() : "";
        double edge = radius + GAP;
        if (index == 0 || 2 * index == seats.size()) {
            svg.words(
                    new Point2D(WIDTH / 2, index == 0 ? LABEL_HEIGHT / 2 : height - LABEL_HEIGHT / 2),
                    "middle",
                    WIDTH,
                    name,
                    note);
        } else if (2 * index < seats.size()) {
            svg.words(place.add(edge, 0), "start", WIDTH - place.getX() - edge, name, note);
        } else {
            svg.words(place.subtract(edge, 0), "end", place.getX() - edge, name, note);
        }
    }
}
