package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import org.gavel.protocol.identity.Uid;

/** Says where each node sits. A new instance replaces it whenever the nodes or the geometry change. */
final class Seating {
    /** The gap between two sides of a partition, and the height of a side's heading, in font sizes. */
    static final double GAP_EM = 2.4;

    static final double HEADING_EM = 4;

    private static final double PADDING = 8;
    /** A side's share of the width counts this many nodes more than it has, which makes room for its heading. */
    private static final int EXTRA_SEATS = 4;

    /** One ring: the whole cluster, or a side of a partition. */
    record Circle(List<Uid> nodes, Bounds frame, RingLayout layout) {}

    private final List<Circle> circles = new ArrayList<>();
    private final List<Uid> order;
    private final Map<Uid, Circle> homes = new HashMap<>();
    private final Map<List<Uid>, Route> directRoutes = new HashMap<>();

    /** Gives each side a part of the area, from left to right. */
    Seating(List<List<Uid>> sides, Bounds area, double fontPx) {
        order = sides.stream().flatMap(List::stream).toList();
        double em =
                RingLayout.fontFor(order.size(), Math.min(area.getWidth() / sides.size(), area.getHeight()), fontPx);
        double inset = sides.size() > 1 ? PADDING : 0;
        double heading = sides.size() > 1 ? HEADING_EM * em : 0;
        double free = area.getWidth() - 2 * PADDING - (sides.size() - 1) * GAP_EM * em;
        double left = PADDING;
        for (List<Uid> side : sides) {
            double width = Math.rint(free * (side.size() + EXTRA_SEATS) / (order.size() + sides.size() * EXTRA_SEATS));
            Bounds frame = new BoundingBox(left, area.getMinY() + inset, width, area.getHeight() - 2 * inset);
            Bounds inner = new BoundingBox(left, frame.getMinY() + heading, width, frame.getHeight() - heading);
            Circle circle = new Circle(side, frame, new RingLayout(side.size(), inner, em));
            circles.add(circle);
            side.forEach(node -> homes.put(node, circle));
            left += width + Math.floor(GAP_EM * em);
        }
    }

    List<Circle> circles() {
        return circles;
    }

    /** Returns the geometry of the largest ring. */
    RingLayout layout() {
        return circles.get(0).layout();
    }

    RingLayout layout(Uid node) {
        return homes.get(node).layout();
    }

    List<Uid> order() {
        return order;
    }

    boolean has(Uid node) {
        return homes.containsKey(node);
    }

    boolean onSameSide(Uid one, Uid other) {
        return has(one) && homes.get(one) == homes.get(other);
    }

    /** Returns a node's seat in its own ring. */
    int seat(Uid node) {
        return homes.get(node).nodes().indexOf(node);
    }

    /** Returns the square that a node's figure fills. */
    Bounds box(Uid node) {
        RingLayout ring = layout(node);
        double radius = ring.nodeRadius();
        return new BoundingBox(
                ring.seatX(seat(node)) - radius, ring.seatY(seat(node)) - radius, 2 * radius, 2 * radius);
    }

    /** Returns the route of a direct message within a side. It is straight unless that would touch other nodes. */
    Route direct(Uid from, Uid to) {
        return directRoutes.computeIfAbsent(List.of(from, to), key -> {
            RingLayout ring = layout(from);
            int start = seat(from);
            int end = seat(to);
            int steps = Math.min(ring.clockwise(start, end), ring.clockwise(end, start));
            Route route = steps > 2 && steps * (ring.isCircle() ? 5 : 3) > ring.count()
                    ? Route.straight(ring.seatX(start), ring.seatY(start), ring.seatX(end), ring.seatY(end))
                    : Route.direct(ring, start, end);
            return route.trimmed(ring.haloRadius(), ring.haloRadius());
        });
    }
}
