package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/** A way across the ring, as a line through evenly spread points. No route between two seats crosses the middle. */
final class Route {
    private static final int SAMPLES = 96;
    /** The length in pixels of the straight pieces in which a route is drawn. */
    private static final double PIECE = 7;

    private final double[] xs;
    private final double[] ys;
    /** The distance of each point from the first, along the line. */
    private final double[] along;

    private final double start;
    private final double end;

    private Route(double[] xs, double[] ys) {
        this.xs = xs;
        this.ys = ys;
        along = new double[xs.length];
        for (int i = 1; i < xs.length; i++) {
            along[i] = along[i - 1] + Math.hypot(xs[i] - xs[i - 1], ys[i] - ys[i - 1]);
        }
        start = 0;
        end = along[along.length - 1];
    }

    private Route(Route whole, double start, double end) {
        xs = whole.xs;
        ys = whole.ys;
        along = whole.along;
        this.start = start;
        this.end = end;
    }

    static Route straight(double fromX, double fromY, double toX, double toY) {
        return new Route(new double[] {fromX, toX}, new double[] {fromY, toY});
    }

    /**
     * Returns the route of a link of the ring. It follows the circle to the next seat, and passes other seats on the
     * inside. It runs clockwise unless the other way is much shorter.
     */
    static Route link(RingLayout layout, int from, int to) {
        int steps = steps(layout, from, to);
        if (steps == 1) {
            return polar(layout, from, steps, t -> 0);
        }
        double seat = 2 * Math.PI * layout.radius() / layout.count();
        double length = Math.abs(steps) * seat;
        // Longer links run deeper, so that links which share a stretch can be told apart.
        double deepest = layout.radius() - layout.freeRadius();
        double lane = layout.laneDepth()
                + (deepest - layout.laneDepth()) * Math.min(1, Math.max(0, Math.abs(steps) - 2) * 2.5 / layout.count());
        double depth = Math.min(lane, length * 0.4);
        double ramp = Math.min(0.5, Math.max(seat, 1.5 * depth) / length);
        return polar(layout, from, steps, t -> depth * Math.sin(Math.PI / 2 * Math.min(1, Math.min(t, 1 - t) / ramp)));
    }

    /** Returns a route beside the seats, on the inside, for a message that does not fit between two nodes. */
    static Route lane(RingLayout layout, int from, int to) {
        return polar(layout, from, steps(layout, from, to), t -> layout.laneDepth());
    }

    /** Returns the route of a message that is sent directly: the shorter way, curved around the middle. */
    static Route direct(RingLayout layout, int from, int to) {
        int clockwise = layout.clockwise(from, to);
        boolean forward = 2 * clockwise < layout.count() || 2 * clockwise == layout.count() && from < to;
        int steps = forward ? clockwise : clockwise - layout.count();
        double chord = layout.radius() * (1 - Math.cos(Math.PI * steps / layout.count()));
        double depth = Math.min(layout.radius() - layout.freeRadius(), chord + layout.nodeRadius() * 0.7);
        return polar(layout, from, steps, t -> depth * (1 - Math.pow(Math.abs(2 * t - 1), 2.4)));
    }

    private static int steps(RingLayout layout, int from, int to) {
        int clockwise = from == to ? layout.count() : layout.clockwise(from, to);
        return from != to && clockwise > 0.7 * layout.count() ? clockwise - layout.count() : clockwise;
    }

    private static Route polar(RingLayout layout, int from, int steps, DoubleUnaryOperator depth) {
        double[] xs = new double[SAMPLES + 1];
        double[] ys = new double[SAMPLES + 1];
        for (int i = 0; i <= SAMPLES; i++) {
            double t = i / (double) SAMPLES;
            double angle = layout.angle(from + steps * t);
            double radius = layout.radius() - depth.applyAsDouble(t);
            xs[i] = layout.x(angle, radius);
            ys[i] = layout.y(angle, radius);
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

    private double at(double[] values, double share) {
        double distance = start + length() * share;
        int found = Arrays.binarySearch(along, distance);
        int next = Math.max(1, Math.min(along.length - 1, found < 0 ? -found - 1 : found));
        double piece = along[next] - along[next - 1];
        double within = piece == 0 ? 0 : (distance - along[next - 1]) / piece;
        return values[next - 1] + (values[next] - values[next - 1]) * within;
    }
}
