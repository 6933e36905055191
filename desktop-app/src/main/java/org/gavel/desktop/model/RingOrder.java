package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.FeedBuffer;
import org.gavel.node.recording.Moment;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * Assigns the seats on the drawn ring. Members sit in successor order, and each side of a partition sits together. A
 * node that is in no ring keeps its place between the others. The highest ID sits at the top, so that all apps draw a
 * ring alike, whenever they were opened.
 */
public final class RingOrder {
    /** The most seats that are kept, including those of nodes that have left the picture and may return. */
    private static final int SEATS_MAX = 2 * FeedBuffer.NODES_MAX;

    private final List<String> given;
    private final List<String> seats = new ArrayList<>();
    private final Set<String> taken = new HashSet<>();

    public RingOrder() {
        this(List.of());
    }

    /** @param given the seats of a ring that was seen before, as node IDs in clockwise order */
    public RingOrder(List<String> given) {
        this.given = List.copyOf(given);
        clear();
    }

    /** Returns the seats that the nodes of a recording have at its end. */
    public static List<String> seatsOf(List<Moment> recording) {
        RingOrder order = new RingOrder();
        Map<String, NodeStatus> known = new LinkedHashMap<>();
        Map<String, NodeStatus> living = new LinkedHashMap<>();
        for (Moment moment : recording) {
            if (moment.status() != null) {
                known.put(moment.status().uid(), moment.status());
                living.put(moment.status().uid(), moment.status());
                order.seat(known, living);
            } else if (moment.lost() != null) {
                living.remove(moment.lost());
            }
        }
        return order.seats();
    }

    /** Takes over the seats of a view. Nodes that have left the view keep their places between the others. */
    public void follow(ClusterView view) {
        List<String> shown =
                view.nodes().stream().map(node -> node.status().uid()).toList();
        Set<String> present = new HashSet<>(shown);
        if (seats.stream().filter(present::contains).toList().equals(shown)) {
            return;
        }
        List<String> merged = new ArrayList<>(shown);
        for (int i = 0; i < seats.size(); i++) {
            if (!present.contains(seats.get(i))) {
                merged.add(i == 0 ? 0 : merged.indexOf(seats.get(i - 1)) + 1, seats.get(i));
            }
        }
        seats.clear();
        seats.addAll(merged);
        taken.addAll(shown);
        dropAbsent(present);
    }

    /** Returns the IDs of all seated nodes, clockwise. */
    public List<String> seats() {
        return List.copyOf(seats);
    }

    /** Forgets all seats apart from the given ones. */
    public void clear() {
        seats.clear();
        seats.addAll(given);
        taken.clear();
        taken.addAll(given);
    }

    /**
     * Seats new nodes, and returns the IDs of the known nodes, clockwise from the top.
     *
     * @param known every node in the picture, including dead ones
     * @param living the nodes whose successors are current
     */
    List<String> update(Map<String, NodeStatus> known, Map<String, NodeStatus> living) {
        seat(known, living);
        List<String> shown = new ArrayList<>(seats);
        shown.retainAll(known.keySet());
        shown.stream()
                .max(Comparator.comparing(Uid::parseHex))
                .ifPresent(highest -> Collections.rotate(shown, -shown.indexOf(highest)));
        return shown;
    }

    private void seat(Map<String, NodeStatus> known, Map<String, NodeStatus> living) {
        known.values().forEach(status -> admit(status, known));
        dropAbsent(known.keySet());
        List<List<String>> rings = new Successors(known, living.keySet()).rings(seats);
        if (!isSeated(rings)) {
            arrange(rings);
        }
    }

    /** Seats a new node behind its predecessor or else at the end, and the new nodes that follow it behind it. */
    private void admit(NodeStatus first, Map<String, NodeStatus> known) {
        NodeStatus node = first;
        while (node != null && taken.add(node.uid())) {
            int predecessor = seats.indexOf(node.predecessor());
            seats.add(predecessor < 0 ? seats.size() : predecessor + 1, node.uid());
            node = node.successor() == null ? null : known.get(node.successor());
        }
    }

    /** Returns whether the members of each ring sit together and in order. */
    private boolean isSeated(List<List<String>> rings) {
        List<String> members = new ArrayList<>(seats);
        members.retainAll(rings.stream().flatMap(List::stream).collect(Collectors.toSet()));
        for (List<String> ring : rings) {
            int gaps = 0;
            int steps = 0;
            for (int i = 0; i < ring.size(); i++) {
                int step = Math.floorMod(
                        members.indexOf(ring.get((i + 1) % ring.size())) - members.indexOf(ring.get(i)),
                        members.size());
                gaps += step == 1 ? 0 : 1;
                steps += step;
            }
            if (gaps > 1 || steps != members.size()) {
                return false;
            }
        }
        return true;
    }

    private void arrange(List<List<String>> rings) {
        List<String> order = new ArrayList<>();
        rings.forEach(order::addAll);
        int start = seats.indexOf(order.get(0));
        for (int i = 1; i < seats.size(); i++) {
            String uid = seats.get((start + i) % seats.size());
            if (!order.contains(uid)) {
                order.add(order.indexOf(seats.get((start + i - 1) % seats.size())) + 1, uid);
            }
        }
        seats.clear();
        seats.addAll(order);
    }

    /** Frees the seats of absent nodes once there are too many. */
    private void dropAbsent(Set<String> present) {
        if (seats.size() > SEATS_MAX) {
            seats.retainAll(present);
            taken.retainAll(present);
        }
    }
}
