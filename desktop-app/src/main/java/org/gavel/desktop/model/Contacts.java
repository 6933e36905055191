package org.gavel.desktop.model;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * Tells which members still hear each other. In a partition each side suspects the other, and only the larger side's
 * word should mark a node that the app itself hears. Nodes are given by their IDs.
 */
final class Contacts {
    private final Map<String, Set<String>> heard = new HashMap<>();

    /**
     * Reads the statuses of the members that the app hears.
     *
     * @param graceMs how late a heartbeat may be
     */
    Contacts(List<NodeStatus> members, long graceMs) {
        for (NodeStatus member : members) {
            Set<String> peers = new HashSet<>();
            if (member.lastHeardMs() != null) {
                member.lastHeardMs().stream()
                        .filter(peer -> peer.ageMs() <= ClusterModel.heartbeatMs(member) + graceMs)
                        .forEach(peer -> peers.add(peer.uid()));
            }
            if (member.suspicions() != null) {
                member.suspicions().forEach(peers::remove);
            }
            heard.put(member.uid(), peers);
        }
    }

    /** Returns whether these nodes, with all that they are in contact with, are fewer than half of the members. */
    boolean areCutOff(Collection<String> nodes) {
        return 2 * sideOf(nodes).size() < heard.size();
    }

    /** Returns the groups of members that are in contact with each other. */
    Set<Set<String>> sides() {
        Set<Set<String>> sides = new HashSet<>();
        heard.keySet().forEach(node -> {
            if (sides.stream().noneMatch(side -> side.contains(node))) {
                sides.add(sideOf(List.of(node)));
            }
        });
        return sides;
    }

    private Set<String> sideOf(Collection<String> nodes) {
        Set<String> side = new HashSet<>(nodes);
        side.retainAll(heard.keySet());
        Deque<String> open = new ArrayDeque<>(side);
        while (!open.isEmpty()) {
            String node = open.poll();
            for (String peer : heard.get(node)) {
                if (heard.getOrDefault(peer, Set.of()).contains(node) && side.add(peer)) {
                    open.add(peer);
                }
            }
        }
        return side;
    }

    /** Returns whether any member says whom it hears. */
    boolean areKnown() {
        return heard.values().stream().anyMatch(peers -> !peers.isEmpty());
    }
}
