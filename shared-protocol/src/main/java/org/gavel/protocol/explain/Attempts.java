package org.gavel.protocol.explain;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;

/**
 * Leaves out the attempts at an election that the former leader outlived. A node that rejoins or is cut off may hold
 * one while the leader serves the others, and it is no part of a later failover.
 */
final class Attempts {
    /** A token can seem this much older than the suspicion that caused it, because clocks differ and tokens travel. */
    private static final long SKEW_MS = 400;

    private Attempts() {}

    /**
     * Returns the election's events since one of its participants last went back to following the former leader.
     *
     * @param group the events of the group, in causal order
     */
    static List<TraceEvent> sinceLastFollowed(List<TraceEvent> election, List<TraceEvent> group, long formerEpoch) {
        Set<TraceEvent> attempts = new HashSet<>(election);
        Set<Uid> participants = new HashSet<>();
        long followedMs = Long.MIN_VALUE;
        for (TraceEvent event : group) {
            if (attempts.contains(event)) {
                participants.add(event.node());
            } else if (event.is(TraceKind.FOLLOWS)
                    && event.epoch() == formerEpoch
                    && participants.remove(event.node())) {
                followedMs = Math.max(followedMs, event.atMs());
            }
        }
        return since(election, followedMs);
    }

    /**
     * Returns the election's events since the first sign that the former leader was failing or stepping down.
     *
     * @param signs the suspicions that explain the election, or the leader's own notice
     */
    static List<TraceEvent> sinceFirstSign(List<TraceEvent> election, List<TraceEvent> signs) {
        return signs.isEmpty()
                ? election
                : since(
                        election,
                        signs.stream().mapToLong(TraceEvent::atMs).min().orElseThrow() - SKEW_MS);
    }

    /** If nothing happened since then, the earlier attempt is the one that succeeded. */
    private static List<TraceEvent> since(List<TraceEvent> election, long fromMs) {
        List<TraceEvent> later =
                election.stream().filter(event -> event.atMs() >= fromMs).toList();
        return later.isEmpty() ? election : later;
    }
}
