package org.gavel.desktop.screens.ring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;

/** Says where each node sits. A new instance replaces it whenever the nodes or the geometry change. */
final class Seating {
    private final RingLayout layout;
    private final List<Uid> order;
    private final Map<Uid, Integer> seats = new HashMap<>();
    private final Map<Integer, Route> directRoutes = new HashMap<>();

    Seating(RingLayout layout, List<Uid> order) {
        this.layout = layout;
        this.order = order;
        order.forEach(uid -> seats.put(uid, seats.size()));
    }

    RingLayout layout() {
        return layout;
    }

    List<Uid> order() {
        return order;
    }

    boolean has(Uid node) {
        return seats.containsKey(node);
    }

    int seat(Uid node) {
        return seats.get(node);
    }

    /** Returns the route of a direct message, from the edge of one node to the edge of the other. */
    Route direct(Uid from, Uid to) {
        return directRoutes.computeIfAbsent(
                seat(from) * order.size() + seat(to), key -> Route.direct(layout, seat(from), seat(to))
                        .trimmed(layout.nodeRadius() * 1.1, layout.nodeRadius() * 1.1));
    }
}
