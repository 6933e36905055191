package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * Finds the heartbeats that have arrived. Each node reports when it last heard from each peer that it monitors, and any
 * message counts as a heartbeat. A report can be up to one period late, so every heartbeat is released exactly one
 * period after its arrival. That keeps the true rhythm of each link, and a link that loses its heartbeats shows none.
 */
final class Heartbeats {
    /** The direction in which heartbeats travel between two nodes. */
    record Link(Uid from, Uid to) {}

    private static final class State {
        /** When the receiver last heard the sender, by the receiver's clock. */
        private long heardAtMs;
        /** When the next pulse is due, by the feed's clock. */
        private final List<Long> dueMs = new ArrayList<>(2);

        private boolean carrying;
    }

    private final Map<Uid, NodeStatus> reports = new HashMap<>();
    /** The state of each link, by receiver and sender. */
    private final Map<Uid, Map<Uid, State>> states = new HashMap<>();

    private Set<Link> links = Set.of();

    /** Takes the next view, and returns the links on which a pulse starts. */
    List<Link> advance(ClusterView view) {
        Set<Uid> living = new HashSet<>();
        for (NodeView node : view.nodes()) {
            if (node.health().isLiving() && !view.isStale()) {
                living.add(node.uid());
                if (reports.put(node.uid(), node.status()) != node.status()) {
                    read(node, view.nowMs());
                }
            }
        }
        reports.keySet().retainAll(living);
        states.keySet().retainAll(living);
        List<Link> due = new ArrayList<>();
        Set<Link> carrying = new HashSet<>();
        states.forEach((to, senders) -> senders.forEach((from, state) -> {
            boolean isDue = state.dueMs.removeIf(atMs -> atMs <= view.nowMs());
            if (state.carrying && living.contains(from)) {
                carrying.add(new Link(from, to));
            }
            if (isDue && living.contains(from)) {
                due.add(new Link(from, to));
            }
        }));
        links = carrying;
        return due;
    }

    /** Returns the links that carry heartbeats. */
    Set<Link> links() {
        return links;
    }

    void clear() {
        reports.clear();
        states.clear();
        links = Set.of();
    }

    private void read(NodeView node, long nowMs) {
        NodeStatus status = node.status();
        long periodMs = status.details() == null || status.details().heartbeatMs() <= 0
                ? ClusterModel.HEARTBEAT_MS
                : status.details().heartbeatMs();
        Map<Uid, State> before = states.getOrDefault(node.uid(), Map.of());
        Map<Uid, State> after = new HashMap<>();
        for (NodeStatus.Heard heard :
                status.lastHeardMs() == null ? List.<NodeStatus.Heard>of() : status.lastHeardMs()) {
            if (heard.ageMs() < 0) {
                continue;
            }
            Uid from = Uid.parseHex(heard.uid());
            long heardAtMs = status.sentAtMs() - heard.ageMs();
            State state = before.get(from);
            if (state == null) {
                // The first time is no proof of a message: it may be the time at which the monitoring began.
                state = new State();
                state.heardAtMs = heardAtMs;
            } else if (heard.ageMs() > ClusterModel.MISSED_BEATS * periodMs) {
                state.carrying = false;
            } else if (heardAtMs - state.heardAtMs > periodMs / 2) {
                state.heardAtMs = heardAtMs;
                state.carrying = true;
                state.dueMs.add(nowMs - node.seenMsAgo() - heard.ageMs() + periodMs);
            }
            after.put(from, state);
        }
        states.put(node.uid(), after);
    }
}
