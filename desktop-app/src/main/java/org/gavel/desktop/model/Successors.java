package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.gavel.protocol.monitor.NodeStatus;

/** The rings that the living members form, as their own statuses describe them. Nodes are given by their IDs. */
public final class Successors {
    private final Map<String, String> next = new HashMap<>();

    /**
     * Reads the statuses.
     *
     * @param known every node in the picture, including dead ones
     * @param living the nodes whose statuses are current
     */
    Successors(Map<String, NodeStatus> known, Set<String> living) {
        this(known, living, NodeStatus::successor);
    }

    private Successors(Map<String, NodeStatus> known, Set<String> living, Function<NodeStatus, String> successor) {
        Set<String> members = new HashSet<>(living);
        members.removeIf(uid -> !known.get(uid).isMember());
        for (String uid : members) {
            String at = successor.apply(known.get(uid));
            // A node may still name one that has failed. Its messages will go to the one after that.
            for (int hops = 0; hops < known.size() && at != null && !members.contains(at); hops++) {
                at = known.containsKey(at) ? successor.apply(known.get(at)) : null;
            }
            if (members.contains(at) && !uid.equals(at)) {
                next.put(uid, at);
            }
        }
    }

    /** Reads the statuses of a ring's nodes. Those that are absent count as failed, whatever they said last. */
    public static Successors of(
            List<NodeView> nodes, Predicate<NodeView> absent, Function<NodeStatus, String> successor) {
        Map<String, NodeStatus> known = new HashMap<>();
        Set<String> living = new HashSet<>();
        for (NodeView node : nodes) {
            known.put(node.status().uid(), node.status());
            if (node.health().isLiving() && !absent.test(node)) {
                living.add(node.status().uid());
            }
        }
        return new Successors(known, living, successor);
    }

    /** Returns the node and the members that follow it, in order, until one would repeat or names no other. */
    public List<String> from(String uid) {
        Set<String> way = new LinkedHashSet<>();
        String at = uid;
        while (at != null && way.add(at)) {
            at = next.get(at);
        }
        return List.copyOf(way);
    }

    /** Returns the closed rings, each beginning with the member that comes first in the given order. */
    List<List<String>> rings(List<String> order) {
        List<List<String>> rings = new ArrayList<>();
        Set<String> found = new HashSet<>();
        for (String uid : order) {
            if (!found.contains(uid)) {
                List<String> way = from(uid);
                if (uid.equals(next.get(way.get(way.size() - 1)))) {
                    rings.add(way);
                    found.addAll(way);
                }
            }
        }
        return rings;
    }
}
