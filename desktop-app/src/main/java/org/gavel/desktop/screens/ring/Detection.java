package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Witness;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;

/**
 * What the ring shows of the detection of a silent node. A crash is left out, since the operating system reports it
 * before any heartbeat is missed.
 *
 * @param missed how many of its heartbeats in a row have not arrived; 0 once it is drawn as dead
 * @param silent whether the app misses its heartbeat too, which it does not if a partition is the cause
 * @param accusers the nodes that suspect it or have just declared it dead, in the order in which they began
 */
record Detection(int missed, boolean silent, List<Witness> accusers) {
    static final Detection NONE = new Detection(0, false, List.of());

    /** A verdict stays on show for this long, because the probes before it may take only half a second. */
    private static final long VERDICT_SHOWN_MS = 5_000;
    /** A heartbeat counts as missed this long after it was due. */
    private static final long GRACE_MS = 200;
    /** A status and the events of the same moment reach the app within this time of each other. */
    private static final long SKEW_MS = 500;
    /** A peer that has been silent for more periods than this was declared dead long ago. */
    private static final int PERIODS_MAX = 5;

    /** What one responding node reports about a peer. */
    private record Report(NodeView watcher, long ageMs) {}

    /** Returns whether the app has missed the node's last heartbeat. */
    static boolean isSilent(NodeView node) {
        return node.seenMsAgo() >= ClusterModel.heartbeatMs(node.status()) + GRACE_MS;
    }

    /** Returns the nodes of a view that are being detected, in the order of their seats. */
    static Map<Uid, Detection> in(ClusterView view) {
        Map<Uid, NodeView> watchers = new LinkedHashMap<>();
        Map<String, List<Report>> reports = new HashMap<>();
        for (NodeView node : view.nodes()) {
            if (node.health().isLiving() && !isSilent(node)) {
                watchers.put(node.uid(), node);
                orNone(node.status().lastHeardMs()).stream()
                        .filter(heard -> heard.ageMs() >= 0)
                        .forEach(heard -> reports.computeIfAbsent(heard.uid(), uid -> new ArrayList<>())
                                .add(new Report(node, heard.ageMs())));
            }
        }
        Map<Uid, Detection> detections = new LinkedHashMap<>();
        // If no node responds, this computer may be the one that is cut off.
        for (NodeView node : watchers.isEmpty() ? List.<NodeView>of() : view.nodes()) {
            Kind kind = Kind.of(node, view);
            if (kind != Kind.OFF && kind != Kind.STARTING && node.cause() == DownCause.SILENT) {
                int missed = node.health().isLiving()
                        ? missed(node, reports.getOrDefault(node.status().uid(), List.of()), view.nowMs())
                        : 0;
                Detection detection = new Detection(missed, isSilent(node), accusers(node, watchers, view.nowMs()))
                        .staged(node, view.elections().scene());
                if (node.health().isLiving() ? !detection.isEmpty() : detection.isDecided()) {
                    detections.put(node.uid(), detection);
                }
            }
        }
        return detections;
    }

    private static List<Witness> accusers(NodeView node, Map<Uid, NodeView> watchers, long nowMs) {
        Map<Uid, Witness> accusers = new LinkedHashMap<>();
        for (Witness witness : node.episode().witnesses()) {
            NodeView watcher = watchers.get(witness.uid());
            long ageMs = nowMs - witness.lastMs();
            // A node that stops monitoring a peer drops its suspicion without an event.
            if (watcher != null
                    && (witness.hasVerdict() ? ageMs < VERDICT_SHOWN_MS : suspects(watcher, node) || ageMs < SKEW_MS)) {
                accusers.put(witness.uid(), witness);
            }
        }
        watchers.values().stream()
                .filter(watcher -> suspects(watcher, node))
                .forEach(watcher -> accusers.putIfAbsent(watcher.uid(), Witness.of(watcher.uid(), nowMs)));
        return accusers.values().stream().anyMatch(Witness::showsCrash) ? List.of() : List.copyOf(accusers.values());
    }

    private static boolean suspects(NodeView watcher, NodeView node) {
        return orNone(watcher.status().suspicions()).contains(node.status().uid());
    }

    /**
     * Counts the missed heartbeats. A watcher's report is certain, but up to one period old. The app knows at once when
     * it misses a beat itself, which counts unless a watcher has heard a later one.
     */
    private static int missed(NodeView node, List<Report> reports, long nowMs) {
        List<Witness> witnesses = node.episode().witnesses();
        long periodMs = ClusterModel.heartbeatMs(node.status());
        long reportedMs = 0;
        long unheardMs = node.seenMsAgo();
        for (Report report : reports) {
            boolean over = witnesses.stream()
                    .anyMatch(witness -> witness.uid().equals(report.watcher().uid())
                            && witness.hasVerdict()
                            && nowMs - witness.lastMs() >= VERDICT_SHOWN_MS);
            if (!over && report.ageMs() < PERIODS_MAX * periodMs) {
                reportedMs = Math.max(reportedMs, report.ageMs());
            }
            // A watcher that has only begun to monitor a suspect reports that time, as if it had heard it then.
            if (witnesses.isEmpty()) {
                long heardAgoMs = report.ageMs() + report.watcher().seenMsAgo();
                boolean stillHears =
                        heardAgoMs < node.seenMsAgo() - periodMs * 9 / 10 && report.ageMs() < periodMs + GRACE_MS;
                // A node sends to the manager and to the app at different points of the period.
                unheardMs = stillHears ? 0 : Math.min(unheardMs, heardAgoMs);
            }
        }
        return (int) Math.max(0, (Math.max(reportedMs, unheardMs) - GRACE_MS) / periodMs);
    }

    private static <T> List<T> orNone(List<T> reported) {
        return reported == null ? List.of() : reported;
    }

    /** While an election is played, the probes appear in the step in which the previous leader is suspected. */
    private Detection staged(NodeView node, ElectionScene scene) {
        if (!scene.past() || node.uid().equals(scene.suspect())) {
            return this;
        }
        return node.health().isLiving() && silent ? new Detection(missed, true, List.of()) : NONE;
    }

    private boolean isEmpty() {
        return missed == 0 && accusers.isEmpty();
    }

    boolean isDecided() {
        return accusers.stream().anyMatch(Witness::hasVerdict);
    }

    /** Returns the accusers that have got furthest. Of the verdicts, the first counts, since the others follow it. */
    List<Witness> foremost() {
        return isDecided()
                ? accusers.stream().filter(Witness::hasVerdict).limit(1).toList()
                : accusers;
    }
}
