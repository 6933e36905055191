package org.gavel.desktop.screens.ring;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Failure;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.screens.ring.Detection.Accuser;
import org.gavel.desktop.screens.ring.Detection.Probe;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.protocol.heartbeat.FailureDetector;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/**
 * Follows the detection of silent nodes. Missed heartbeats come from the statuses; suspicions, probes and verdicts come
 * from the trace events. It answers for past views too, because an election is played on those. A crash is left out,
 * since the operating system reports it before any heartbeat is missed.
 */
final class Detections {
    /** A verdict stays on show for this long, because the probes before it may take only half a second. */
    static final long VERDICT_SHOWN_MS = 5_000;
    /** A heartbeat counts as missed this long after it was due. */
    static final long GRACE_MS = 200;

    /** A status and the events of the same moment reach the app within this time of each other. */
    private static final long SKEW_MS = 500;
    /** A peer that has been silent for more periods than this was declared dead long ago. */
    private static final int PERIODS_MAX = 5;

    private static final int EPISODES_MAX = 1_000;
    private static final long NEVER = Long.MAX_VALUE;

    /** One node's suspicion of another. Its times are by the feed's clock. */
    private static final class Episode {
        private final Uid accuser;
        private final Uid suspect;
        private final long beganMs;
        private final List<Probe> probes = new ArrayList<>();
        private long decidedMs = NEVER;
        private long clearedMs = NEVER;
        private boolean crash;

        Episode(TraceEvent event, long atMs) {
            accuser = event.node();
            suspect = event.subject();
            beganMs = atMs;
        }

        boolean showsVerdictAt(long nowMs) {
            return decidedMs <= nowMs && nowMs - decidedMs < VERDICT_SHOWN_MS;
        }
    }

    /** What one responding node reports about a peer. */
    private record Report(NodeView watcher, long ageMs) {}

    private final Deque<Episode> episodes = new ArrayDeque<>();
    private long lastMs;

    /** Returns whether the app has missed the node's last heartbeat. */
    static boolean isSilent(NodeView node) {
        return node.seenMsAgo() >= ClusterModel.heartbeatMs(node.status()) + GRACE_MS;
    }

    void absorb(Tick tick) {
        long nowMs = tick.view().nowMs();
        if (tick.reset() || nowMs < lastMs) {
            episodes.clear();
        }
        lastMs = nowMs;
        for (TraceEvent event : tick.events()) {
            switch (event.type()) {
                case SUSPECTED, PROBED, PROBE_REQUESTED, DEAD, CLEARED -> absorb(event, Math.min(nowMs, event.atMs()));
                default -> {}
            }
        }
    }

    private void absorb(TraceEvent event, long atMs) {
        Episode episode = null;
        for (Episode each : episodes) {
            episode = each.accuser.equals(event.node()) && each.suspect.equals(event.subject()) ? each : episode;
        }
        if (event.is(TraceKind.CLEARED)) {
            if (episode != null) {
                episode.clearedMs = Math.min(episode.clearedMs, atMs);
            }
            return;
        }
        if (episode == null
                || event.is(TraceKind.SUSPECTED)
                || Math.min(episode.decidedMs, episode.clearedMs) != NEVER) {
            episode = new Episode(event, atMs);
            if (episodes.size() == EPISODES_MAX) {
                episodes.poll();
            }
            episodes.add(episode);
        }
        episode.crash |= event.showsCrash();
        if (event.is(TraceKind.DEAD)) {
            episode.decidedMs = atMs;
        } else if (!event.is(TraceKind.SUSPECTED) && episode.probes.size() < FailureDetector.TRACED_PROBES_MAX) {
            episode.probes.add(new Probe(atMs, event.is(TraceKind.PROBED)));
        }
    }

    /** Returns the nodes of a view that are being detected, in the order of their seats. */
    Map<Uid, Detection> at(ClusterView view) {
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
        Map<Uid, Map<Uid, Episode>> latest = latest(view.nowMs());
        Map<Uid, Detection> detections = new LinkedHashMap<>();
        // If no node responds, this computer may be the one that is cut off.
        for (NodeView node : watchers.isEmpty() ? List.<NodeView>of() : view.nodes()) {
            Map<Uid, Episode> own = latest.getOrDefault(node.uid(), Map.of());
            if (!isExplained(node, view)) {
                List<Accuser> accusers = accusers(node, own, watchers, view.nowMs());
                int missed = node.health().isLiving()
                        ? missed(node, reports.getOrDefault(node.status().uid(), List.of()), own, view.nowMs())
                        : 0;
                Detection detection = staged(new Detection(missed, isSilent(node), accusers), node, view);
                if (node.health().isLiving() ? !detection.isEmpty() : detection.isDecided()) {
                    detections.put(node.uid(), detection);
                }
            }
        }
        return detections;
    }

    /** Returns the latest episode of each accuser at this time, by suspect. */
    private Map<Uid, Map<Uid, Episode>> latest(long nowMs) {
        Map<Uid, Map<Uid, Episode>> latest = new HashMap<>();
        for (Episode episode : episodes) {
            if (episode.beganMs <= nowMs) {
                Map<Uid, Episode> own = latest.computeIfAbsent(episode.suspect, uid -> new LinkedHashMap<>());
                Episode earlier = own.get(episode.accuser);
                if (episode.clearedMs <= nowMs) {
                    own.remove(episode.accuser);
                } else if (earlier == null || !earlier.showsVerdictAt(nowMs)) {
                    // A node checks again when it hears of another's verdict, which must not hide its own.
                    own.put(episode.accuser, episode);
                }
            }
        }
        return latest;
    }

    /** Returns whether more than silence is known about the node. */
    private static boolean isExplained(NodeView node, ClusterView view) {
        Kind kind = Kind.of(node, view);
        return kind == Kind.OFF || kind == Kind.STARTING || Failure.of(node.why()) != Failure.SILENT;
    }

    private static List<Accuser> accusers(
            NodeView node, Map<Uid, Episode> own, Map<Uid, NodeView> watchers, long nowMs) {
        Map<Uid, Accuser> accusers = new LinkedHashMap<>();
        for (Episode episode : own.values()) {
            NodeView watcher = watchers.get(episode.accuser);
            List<Probe> probes = episode.probes.stream()
                    .filter(probe -> probe.atMs() <= nowMs)
                    .toList();
            long activeMs = probes.isEmpty()
                    ? episode.beganMs
                    : probes.get(probes.size() - 1).atMs();
            boolean decided = episode.decidedMs <= nowMs;
            // A node that stops monitoring a peer drops its suspicion without an event.
            boolean current = watcher != null
                    && (decided
                            ? episode.showsVerdictAt(nowMs)
                            : suspects(watcher, node) || nowMs - activeMs < SKEW_MS);
            if (current && episode.crash) {
                return List.of();
            } else if (current) {
                accusers.put(episode.accuser, new Accuser(episode.accuser, probes, decided));
            }
        }
        watchers.values().stream()
                .filter(watcher -> suspects(watcher, node))
                .forEach(watcher -> accusers.putIfAbsent(watcher.uid(), new Accuser(watcher.uid(), List.of(), false)));
        return List.copyOf(accusers.values());
    }

    private static boolean suspects(NodeView watcher, NodeView node) {
        return orNone(watcher.status().suspicions()).contains(node.status().uid());
    }

    /**
     * Counts the missed heartbeats. A watcher's report is certain, but up to one period old. The app knows at once when
     * it misses a beat itself, which counts unless a watcher has heard a later one.
     */
    private static int missed(NodeView node, List<Report> reports, Map<Uid, Episode> own, long nowMs) {
        long periodMs = ClusterModel.heartbeatMs(node.status());
        long reportedMs = 0;
        long unheardMs = node.seenMsAgo();
        for (Report report : reports) {
            Episode episode = own.get(report.watcher().uid());
            boolean over = episode != null && nowMs - VERDICT_SHOWN_MS >= episode.decidedMs;
            if (!over && report.ageMs() < PERIODS_MAX * periodMs) {
                reportedMs = Math.max(reportedMs, report.ageMs());
            }
            // A watcher that has only begun to monitor a suspect reports that time, as if it had heard it then.
            if (own.isEmpty()
                    && report.ageMs() + report.watcher().seenMsAgo() < node.seenMsAgo() - periodMs * 9 / 10
                    && report.ageMs() < periodMs + GRACE_MS) {
                unheardMs = 0;
            }
        }
        return (int) Math.max(0, (Math.max(reportedMs, unheardMs) - GRACE_MS) / periodMs);
    }

    /** While an election is played, the probes appear in the step in which the previous leader is suspected. */
    private static Detection staged(Detection detection, NodeView node, ClusterView view) {
        ElectionScene scene = view.elections().scene();
        if (!scene.past() || node.uid().equals(scene.suspect())) {
            return detection;
        }
        return node.health().isLiving() && detection.silent()
                ? new Detection(detection.missed(), true, List.of())
                : Detection.NONE;
    }

    private static <T> List<T> orNone(List<T> reported) {
        return reported == null ? List.of() : reported;
    }
}
