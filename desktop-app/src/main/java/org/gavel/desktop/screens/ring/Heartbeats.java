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
import org.gavel.desktop.model.Partition;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * Finds the heartbeats that are being sent. A node publishes its status together with its heartbeats, so the app learns
 * of each beat at once. Their receivers report later when they last heard from each peer. A beat is shown only on the
 * links whose receivers, as far as they have reported, got the previous one.
 */
final class Heartbeats {
    /** A heartbeat that was due this long before its receiver's report has not arrived. */
    private static final long JITTER_MS = 50;
    /** A node's heart is enlarged for this long. */
    private static final long BEAT_MS = 250;

    /** The direction in which heartbeats travel between two nodes. */
    record Link(Uid from, Uid to) {}

    private static final class State {
        /** When the receiver last heard the sender, by the receiver's clock. */
        private long heardAtMs;
        /** The same by the feed's clock. */
        private long arrivedMs;
        /** Since when a known partition lies between the two, by the feed's clock; otherwise MIN_VALUE. */
        private long separatedMs = Long.MIN_VALUE;

        private boolean carrying;
        private boolean punctual;
    }

    private final Map<Uid, NodeStatus> reports = new HashMap<>();
    /** The time of each node's last beat, by its own clock. */
    private final Map<Uid, Long> beatsMs = new HashMap<>();
    /** The state of each link, by receiver and sender. */
    private final Map<Uid, Map<Uid, State>> states = new HashMap<>();

    /** When the app saw each node's last beat, by the feed's clock. */
    private final Map<Uid, Long> seenBeatsMs = new HashMap<>();

    private Set<Link> links = Set.of();

    /** Takes the next view, and returns the links on which a heartbeat has just been sent. */
    List<Link> advance(ClusterView view, Partition partition) {
        Set<Uid> living = new HashSet<>();
        Set<Uid> beating = new HashSet<>();
        Set<Uid> silent = new HashSet<>();
        for (NodeView node : view.nodes()) {
            if (node.health().isLiving() && !view.isStale()) {
                living.add(node.uid());
                if (Detection.isSilent(node)) {
                    silent.add(node.uid());
                }
                if (reports.put(node.uid(), node.status()) != node.status()) {
                    read(node, view.nowMs());
                    if (beats(node)) {
                        beating.add(node.uid());
                        seenBeatsMs.put(node.uid(), view.nowMs());
                    }
                }
            }
        }
        reports.keySet().retainAll(living);
        beatsMs.keySet().retainAll(living);
        states.keySet().retainAll(living);
        seenBeatsMs.values().removeIf(seenMs -> Math.abs(view.nowMs() - seenMs) > BEAT_MS);
        List<Link> sent = new ArrayList<>();
        Set<Link> carrying = new HashSet<>();
        states.forEach((to, senders) -> senders.forEach((from, state) -> {
            if (!partition.separates(from, to)) {
                state.separatedMs = Long.MIN_VALUE;
            } else if (state.separatedMs == Long.MIN_VALUE) {
                state.separatedMs = view.nowMs();
            }
            // A partition may work one way only, which the next arrival shows.
            if (state.carrying && state.arrivedMs > state.separatedMs && living.contains(from)) {
                carrying.add(new Link(from, to));
                if (state.punctual && beating.contains(from) && !silent.contains(to)) {
                    sent.add(new Link(from, to));
                }
            }
        }));
        links = carrying;
        return sent;
    }

    /** Returns the links that carry heartbeats. */
    Set<Link> links() {
        return links;
    }

    boolean isBeating(Uid node) {
        return seenBeatsMs.containsKey(node);
    }

    void clear() {
        reports.clear();
        beatsMs.clear();
        states.clear();
        links = Set.of();
    }

    /**
     * Returns whether a node's new status comes with a beat. Statuses are also sent on every change, but only those of
     * the beats keep arriving one period apart.
     */
    private boolean beats(NodeView node) {
        long periodMs = ClusterModel.heartbeatMs(node.status());
        long sentMs = node.status().sentAtMs();
        Long lastMs = beatsMs.get(node.uid());
        if (lastMs == null || sentMs < lastMs - periodMs) {
            beatsMs.put(node.uid(), sentMs);
            return false;
        } else if (sentMs - lastMs < periodMs * 9 / 10) {
            return false;
        }
        beatsMs.put(node.uid(), Math.max(sentMs, lastMs + periodMs));
        return node.seenMsAgo() < periodMs / 2;
    }

    private void read(NodeView node, long nowMs) {
        NodeStatus status = node.status();
        long periodMs = ClusterModel.heartbeatMs(status);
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
                state.arrivedMs = nowMs - node.seenMsAgo() - heard.ageMs();
                state.carrying = true;
            }
            state.punctual = heard.ageMs() <= periodMs + JITTER_MS;
            after.put(from, state);
        }
        states.put(node.uid(), after);
    }
}
