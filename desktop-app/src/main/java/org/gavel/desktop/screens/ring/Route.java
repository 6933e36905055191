package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import javafx.geometry.Bounds;

/** A way across the ring, as a line through evenly spread points. */
final class Route {
    private static final int SAMPLES = 96;
    /** The length in pixels of the straight pieces in which a route is drawn. */
    private static final double PIECE = 7;

    private final double[] xs;
    private final double[] ys;
    /** The distance between two neighbouring points. */
    private final double spacing;

    private final double start;
    private final double end;

    /** Spreads the points evenly along the line through the given ones, so that a frame finds a place at once. */
    private Route(double[] givenXs, double[] givenYs) {
        int last = givenXs.length - 1;
        double[] along = new double[last + 1];
        for (int i = 1; i <= last; i++) {
            along[i] = along[i - 1] + Math.hypot(givenXs[i] - givenXs[i - 1], givenYs[i] - givenYs[i - 1]);
        }
        start = 0;
        end = along[last];
        spacing = end / last;
        xs = new double[last + 1];
        ys = new double[last + 1];
        int next = 1;
        for (int i = 0; i <= last; i++) {
            while (next < last && along[next] < i * spacing) {
                next++;
            }
            double piece = along[next] - along[next - 1];
            double within = piece == 0 ? 0 : (i * spacing - along[next - 1]) / piece;
            xs[i] = givenXs[next - 1] + (givenXs[next] - givenXs[next - 1]) * within;
            ys[i] = givenYs[next - 1] + (givenYs[next] - givenYs[next - 1]) * within;
        }
    }

    private Route(Route whole, double start, double end) {
        xs = whole.xs;
        ys = whole.ys;
        spacing = whole.spacing;
        this.start = start;
        this.end = end;
    }

    static Route straight(double fromX, double fromY, double toX, double toY) {
        return new Route(new double[] {fromX, toX}, new double[] {fromY, toY});
    }

    /** Returns a curve whose middle lies this share of the distance to the side of the straight way. */
    static Route bowed(double fromX, double fromY, double toX, double toY, double bow) {
        double[] xs = new double[SAMPLES + 1];
        double[] ys = new double[SAMPLES + 1];
        for (int i = 0; i <= SAMPLES; i++) {
            double t = i / (double) SAMPLES;
            double aside = 4 * t * (1 - t) * bow;
            xs[i] = fromX + (toX - fromX) * t - (toY - fromY) * aside;
            ys[i] = fromY + (toY - fromY) * t + (toX - fromX) * aside;
        }
        return new Route(xs, ys);
    }

    /**
     * Returns the route of a link of the ring. It goes clockwise however far that is, and passes other seats on the
     * inside, so the links of one lap never cross.
     */
    static Route link(RingLayout layout, int from, int to) {
        int steps = from == to ? layout.count() : layout.clockwise(from, to);
        if (from != to && steps == 1) {
            return polar(layout, from, 1, t -> 0);
        }
        double seat = layout.spacing();
        double ramp = Math.min(0.5, Math.max(seat, 2 * layout.laneDepth()) / (steps * seat));
        return polar(layout, from, steps, t -> {
            double left = 1 - Math.min(1, Math.min(t, 1 - t) / ramp);
            return layout.laneDepth() * (1 - left * left);
        });
    }

    /** Returns a route beside the link to the next seat, for a message that does not fit between the two nodes. */
    static Route beside(RingLayout layout, int from) {
        return polar(layout, from, 1, t -> layout.nodeRadius() + layout.messageEm());
    }

    /** Returns the route of a message that is sent directly: the shorter way, curved around the middle. */
    static Route direct(RingLayout layout, int from, int to) {
        int clockwise = layout.clockwise(from, to);
        boolean forward = 2 * clockwise < layout.count() || 2 * clockwise == layout.count() && from < to;
        int steps = forward ? clockwise : clockwise - layout.count();
        double chord = layout.radius() * Math.cos(Math.PI * steps / layout.count());
        double bow = layout.nodeRadius() * (Math.abs(steps) == 1 ? 0.7 : 1.75);
        double apex = Math.max(
                layout.freeRadius(), Math.min(chord * 0.9, (Math.abs(steps) == 1 ? chord : layout.radius()) - bow));
        // The quadratic curve is laid in a circle, with its apex on the x axis, and then carried over to the ring.
        double turn = Math.PI * steps / layout.count();
        double[] xs = new double[SAMPLES + 1];
        double[] ys = new double[SAMPLES + 1];
        for (int i = 0; i <= SAMPLES; i++) {
            double t = i / (double) SAMPLES;
            double x = ((1 - t) * (1 - t) + t * t) * chord + 2 * t * (1 - t) * (2 * apex - chord);
            double y = (2 * t - 1) * layout.radius() * Math.sin(turn);
            double seat = from + steps / 2.0 + Math.atan2(y, x) / (2 * Math.PI) * layout.count();
            xs[i] = layout.innerX(seat, Math.hypot(x, y));
            ys[i] = layout.y(seat, Math.hypot(x, y));
        }
        return new Route(xs, ys);
    }

    private static Route polar(RingLayout layout, double from, double steps, DoubleUnaryOperator depth) {
        double[] xs = new double[SAMPLES + 1];
        double[] ys = new double[SAMPLES + 1];
        for (int i = 0; i <= SAMPLES; i++) {
            double t = i / (double) SAMPLES;
            double radius = layout.radius() - depth.applyAsDouble(t);
            xs[i] = layout.x(from + steps * t, radius);
            ys[i] = layout.y(from + steps * t, radius);
        }
        return new Route(xs, ys);
    }

    /** Returns this route without its ends, or a single point if nothing is left. */
    Route trimmed(double atStart, double atEnd) {
        if (atStart + atEnd >= length()) {
            double point = start + length() * atStart / (atStart + atEnd);
            return new Route(this, point, point);
        }
        return new Route(this, start + atStart, end - atEnd);
    }

    double length() {
        return end - start;
    }

    /** Returns the x of the point at this share of the route, from 0 to 1. */
    double x(double share) {
        return at(xs, share);
    }

    double y(double share) {
        return at(ys, share);
    }

    /** Returns the coordinates of a polyline along the route. */
    List<Double> points() {
        int pieces = (int) Math.max(1, length() / PIECE);
        List<Double> points = new ArrayList<>();
        for (int i = 0; i <= pieces; i++) {
            points.add(x(i / (double) pieces));
            points.add(y(i / (double) pieces));
        }
        return points;
    }

    /** Returns whether the route runs through a box. */
    boolean crosses(Bounds box) {
        for (double way = 0; way < length(); way += PIECE / 2) {
            if (box.contains(x(way / length()), y(way / length()))) {
                return true;
            }
        }
        return false;
    }

    private double at(double[] values, double share) {
        double position = spacing == 0 ? 0 : (start + length() * share) / spacing;
        int before = Math.max(0, Math.min(values.length - 2, (int) position));
        return values[before] + (values[before + 1] - values[before]) * (position - before);
    }
}
