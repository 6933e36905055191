package org.gavel.desktop.model.election;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.Nomination;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;

/**
 * What is known of one election, which may still be running.
 *
 * @param group the ring's group or an auction's
 * @param former the previous leader, or NOBODY
 * @param leader the new leader, or NOBODY while nobody is known to serve
 * @param events the election's events and the verdicts on the previous leader, each node's in its own order
 */
public record ElectionEvidence(long group, Uid former, Uid leader, List<TraceEvent> events) {
    boolean isOfRing() {
        return group == Links.RING_GROUP;
    }

    /** Returns the name of the office that is filled. */
    String office() {
        return isOfRing() ? "manager" : "auctioneer";
    }

    /** Returns the suspicions and failure notices about the previous leader. */
    List<TraceEvent> verdicts() {
        return events.stream()
                .filter(event -> event.isFrom(TraceProtocol.HEARTBEAT)
                        && event.subject().equals(former)
                        && !event.is(TraceKind.CLEARED))
                .toList();
    }

    /** Returns the winner's record, if it says how the previous leader was lost. */
    private Optional<Nomination> origin() {
        return Nomination.of(leader, events)
                .filter(found -> found.recorded().former().equals(former) && found.cause() != Cause.UNKNOWN);
    }

    /** Returns the recorded finding against the previous leader, or those so far while there is no record. */
    Stream<Finding> findings() {
        return origin().map(found -> Stream.of(found.recorded().finding()))
                .orElseGet(() -> verdicts().stream().map(TraceEvent::finding))
                .filter(Objects::nonNull);
    }

    /** Returns whether the previous leader announced its shutdown. */
    boolean isShutDown() {
        return findings().anyMatch(finding -> finding.cause() == FailureCause.SHUTDOWN);
    }

    /** Returns what happened to the previous leader. The steps of a running election cannot wait for its record. */
    public Cause cause() {
        return origin().map(Nomination::cause).orElseGet(this::causeSoFar);
    }

    private Cause causeSoFar() {
        List<TraceEvent> verdicts = verdicts();
        boolean yielded = events.stream().anyMatch(event -> event.is(TraceKind.DRAINING));
        if (former.isNobody()) {
            return Cause.FIRST;
        } else if (verdicts.stream()
                .anyMatch(verdict -> verdict.showsCrash() && (!yielded || verdict.is(TraceKind.DEAD)))) {
            return Cause.ENDED; // A mere suspicion does not outweigh the leader's own word that it steps down.
        } else if (yielded) {
            return Cause.YIELDED;
        } else if (!verdicts.isEmpty()) {
            return Cause.SILENT;
        }
        return former.equals(leader) ? Cause.ITSELF : Cause.UNKNOWN;
    }
}
