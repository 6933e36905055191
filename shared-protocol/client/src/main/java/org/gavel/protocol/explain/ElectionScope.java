package org.gavel.protocol.explain;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/** Says which events belong to one election. The components are those of its {@link ElectionAccount}. */
record ElectionScope(
        long group, long log, long formerEpoch, long epoch, Uid former, Cause cause, long sinceMs, long atMs) {
    /** Returns the election's events in logical order, each once. */
    List<TraceEvent> select(Collection<TraceEvent> events) {
        Set<TraceEvent> seen = new HashSet<>();
        List<TraceEvent> own = events.stream()
                .filter(event -> isInTime(event) && belongs(event) && seen.add(event.at(0, 0)))
                .toList();
        return LogicalOrder.ofElection(own, sinceMs);
    }

    /** On a lossy network, the announcement travels on long after the winner has begun to serve. */
    private boolean isInTime(TraceEvent event) {
        boolean hasOwnEpoch = event.isFrom(TraceProtocol.ELECTION) && event.group() == group;
        return event.atMs() + event.clockErrorMs() >= sinceMs
                && (hasOwnEpoch || event.atMs() <= atMs + ElectionAccounts.SETTLE_MS);
    }

    private boolean belongs(TraceEvent event) {
        if (event.facts() == null) {
            return !former.isNobody()
                    && !event.is(TraceKind.START)
                    && !event.is(TraceKind.LEFT)
                    && (event.subject().equals(former)
                            || event.group() == group && event.node().equals(former));
        }
        boolean bootstraps = group == Links.RING_GROUP && cause == Cause.FIRST && event.group() == Links.NODE_GROUP;
        return bootstraps || event.facts().log() == log && event.epoch() > formerEpoch && event.epoch() <= epoch;
    }
}
