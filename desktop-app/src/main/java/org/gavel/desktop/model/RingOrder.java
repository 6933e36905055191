package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.desktop.feed.FeedBuffer;
import org.gavel.node.tools.recording.Moment;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * Assigns the seats on the drawn ring. Nodes are seated in successor order, with the manager at the top. A seat is
 * final once its node has been seen with a complete ring. A node that restarts rejoins the protocol's ring at its end
 * but keeps its seat, so the order of the seats can differ from the order of the successors.
 */
public final class RingOrder {
    /** The most seats that are kept, including those of nodes that have left the picture and may return. */
    private static final int SEATS_MAX = 2 * FeedBuffer.NODES_MAX;

    private final List<String> given;
    private final List<String> seats = new ArrayList<>();
    private final Set<String> taken = new HashSet<>();
    private final Set<String> provisional = new HashSet<>();

    public RingOrder() {
        this(List.of());
    }

    /** @param given the final seats of a ring that was seen before, as node IDs in clockwise order */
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

    /** Returns the IDs of all seated nodes, clockwise from the top. */
    public List<String> seats() {
        return List.copyOf(seats);
    }

    /** Forgets all seats apart from the given ones. */
    public void clear() {
        seats.clear();
        seats.addAll(given);
        taken.clear();
        taken.addAll(given);
        provisional.clear();
    }

    /**
     * Seats new nodes, and returns the IDs of the known nodes, clockwise from the top.
     *
     * @param known every node in the picture, including dead ones
     * @param living the nodes whose successors are current
     */
    List<String> update(Map<String, NodeStatus> known, Map<String, NodeStatus> living) {
        seat(known, living);
        return seats.stream().filter(known::containsKey).toList();
    }

    private void seat(Map<String, NodeStatus> known, Map<String, NodeStatus> living) {
        boolean first = seats.isEmpty();
        for (String uid : known.keySet()) {
            if (taken.add(uid)) {
                seats.add(uid);
                provisional.add(uid);
            }
        }
        dropAbsent(known.keySet());
        if (provisional.isEmpty()) {
            return;
        }
        Map<String, NodeStatus> members = new HashMap<>(living);
        members.values().removeIf(status -> !"member".equals(status.phase()));
        // While a new view spreads, two nodes can name the same successor. Nobody moves for such a moment.
        long successors =
                members.values().stream().map(NodeStatus::successor).distinct().count();
        if (!first && successors < members.size()) {
            return;
        }
        if (provisional.size() == seats.size()) {
            putManagerFirst(members);
        }
        arrange(known, members);
        if (isOneRing(known, members)) {
            provisional.removeIf(uid -> members.containsKey(uid) || !living.containsKey(uid));
        }
    }

    private void putManagerFirst(Map<String, NodeStatus> members) {
        seats.stream()
                .filter(uid ->
                        members.containsKey(uid) && Role.of(members.get(uid).role()) == Role.INM)
                .findFirst()
                .ifPresent(manager -> {
                    seats.remove(manager);
                    seats.add(0, manager);
                });
    }

    /** Moves each node that has no final seat directly behind its predecessor. */
    private void arrange(Map<String, NodeStatus> known, Map<String, NodeStatus> members) {
        List<String> starts = new ArrayList<>(seats);
        starts.retainAll(members.keySet());
        starts.sort((one, other) -> Boolean.compare(provisional.contains(one), provisional.contains(other)));
        Set<String> visited = new HashSet<>();
        for (String start : starts) {
            String at = start;
            while (visited.add(at) && known.containsKey(known.get(at).successor())) {
                String next = known.get(at).successor();
                if (provisional.contains(next) && !visited.contains(next)) {
                    seats.remove(next);
                    seats.add(seats.indexOf(at) + 1, next);
                }
                at = next;
            }
        }
    }

    /** Returns whether the successors lead through all members and back to the first. */
    private static boolean isOneRing(Map<String, NodeStatus> known, Map<String, NodeStatus> members) {
        if (members.isEmpty()) {
            return false;
        }
        String start = members.keySet().iterator().next();
        Set<String> visited = new HashSet<>();
        String at = start;
        while (known.containsKey(at) && visited.add(at)) {
            at = known.get(at).successor();
        }
        return start.equals(at) && visited.containsAll(members.keySet());
    }

    /** Frees the seats of absent nodes once there are too many. */
    private void dropAbsent(Set<String> present) {
        if (seats.size() > SEATS_MAX) {
            seats.retainAll(present);
            taken.retainAll(present);
            provisional.retainAll(present);
        }
    }
}
