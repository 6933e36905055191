package org.gavel.node.tools.bench;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/**
 * Divides a failover by the nodes' events. All processes of a benchmark share one clock.
 *
 * @param detectionMs from the fault until the first node starts an election, which includes the pre-vote
 * @param electionMs until the winner's token has returned, and it asks for promises, which includes failed attempts
 * @param recoveryMs until it has the promises and the log, and has committed an entry of its own
 * @param reconnectionMs until the client has found it, and a bid is accepted
 */
record FailoverPhases(long detectionMs, long electionMs, long recoveryMs, long reconnectionMs) {
    /**
     * Returns nothing if the events, which must be in the order of their times, show no whole failover in that period.
     */
    static Optional<FailoverPhases> of(List<TraceEvent> events, long faultAtMs, long acceptedAtMs) {
        List<TraceEvent> during = events.stream()
                .filter(event ->
                        event.group() != Links.RING_GROUP && event.atMs() >= faultAtMs && event.atMs() <= acceptedAtMs)
                .toList();
        TraceEvent serving = last(during, TraceKind.SERVING);
        if (serving == null) {
            return Optional.empty();
        }
        List<TraceEvent> own = during.stream()
                .filter(event -> event.node().equals(serving.node()))
                .toList();
        TraceEvent candidate = last(own, TraceKind.CANDIDATE);
        if (candidate == null) {
            return Optional.empty();
        }
        return during.stream()
                .filter(event -> event.is(TraceKind.STARTED))
                .findFirst()
                .map(started -> new FailoverPhases(
                        started.atMs() - faultAtMs,
                        candidate.atMs() - started.atMs(),
                        serving.atMs() - candidate.atMs(),
                        acceptedAtMs - serving.atMs()));
    }

    private static TraceEvent last(List<TraceEvent> events, TraceKind kind) {
        return events.stream()
                .filter(event -> event.is(kind))
                .reduce((earlier, later) -> later)
                .orElse(null);
    }
}
