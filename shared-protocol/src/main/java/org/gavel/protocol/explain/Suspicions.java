package org.gavel.protocol.explain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;

/** Selects the suspicions against a leader that led to its replacement, and leaves out those that it had survived. */
final class Suspicions {
    /** A suspicion without consequences for this long before an election is not its cause. */
    private static final long LONG_BEFORE_MS = 10_000;

    /** The verdict of a node that takes no part in the election acts at once, or not at all. */
    private static final long OUTSIDER_BEFORE_MS = 3_000;

    private static final Set<TraceKind> FOLLOWING = Set.of(TraceKind.FOLLOWS, TraceKind.LED);

    /** One node's latest suspicion and failure notice. */
    private static final class Episode {
        private final List<TraceEvent> events = new ArrayList<>();
        private boolean cleared;

        TraceEvent last() {
            return events.get(events.size() - 1);
        }
    }

    private final List<Episode> episodes;

    private Suspicions(List<Episode> episodes) {
        this.episodes = episodes;
    }

    /**
     * Returns the suspicions and failure notices that explain an election. Those that were cleared shortly before it
     * count only if there are no others, as when a restarted leader answers probes but no longer leads.
     *
     * @param events all events from the start of the former leader's term until its successor serves, in causal order
     * @param voters the nodes that took part in the election
     */
    static Suspicions behind(List<TraceEvent> events, Uid former, long beganMs, Set<Uid> voters) {
        Map<Uid, Episode> episodes = new LinkedHashMap<>();
        for (TraceEvent event : events) {
            if (event.subject().equals(former)) {
                note(episodes, event, beganMs);
            }
        }
        List<Episode> current = episodes.values().stream()
                .filter(episode -> isRecent(episode, beganMs, voters) || hasWaitedForQuorum(episode, voters))
                .toList();
        boolean anyOpen = current.stream().anyMatch(episode -> !episode.cleared);
        return new Suspicions(
                current.stream().filter(episode -> !anyOpen || !episode.cleared).toList());
    }

    List<TraceEvent> events() {
        return episodes.stream().flatMap(episode -> episode.events.stream()).toList();
    }

    /** Returns whether one of these nodes had not withdrawn its suspicion. */
    boolean isUpheldByAny(Set<Uid> nodes) {
        return episodes.stream()
                .anyMatch(episode ->
                        !episode.cleared && nodes.contains(episode.last().node()));
    }

    private static void note(Map<Uid, Episode> episodes, TraceEvent event, long beganMs) {
        Episode episode = episodes.get(event.node());
        boolean ofDetector = event.protocol().equals("heartbeat");
        if (ofDetector && !event.is(TraceKind.CLEARED)) {
            if (episode == null || episode.cleared || event.is(TraceKind.SUSPECTED)) {
                episode = new Episode();
                episodes.put(event.node(), episode);
            }
            episode.events.add(event);
        } else if (episode != null && (ofDetector || FOLLOWING.contains(event.type()) && event.atMs() < beganMs)) {
            episode.cleared = true;
        }
    }

    private static boolean isRecent(Episode episode, long beganMs, Set<Uid> voters) {
        TraceEvent last = episode.last();
        return beganMs - last.atMs() <= (voters.contains(last.node()) ? LONG_BEFORE_MS : OUTSIDER_BEFORE_MS);
    }

    /** A node that has declared its leader dead starts no election until a quorum answers, however long that takes. */
    private static boolean hasWaitedForQuorum(Episode episode, Set<Uid> voters) {
        return !episode.cleared
                && episode.last().is(TraceKind.DEAD)
                && voters.contains(episode.last().node());
    }
}
