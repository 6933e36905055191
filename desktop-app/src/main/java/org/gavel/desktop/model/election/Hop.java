package org.gavel.desktop.model.election;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.ElectionRecord.Discard;

/** One token's way from a node to its successor. Either of its two events may be missing. */
final class Hop {
    private final long id;
    private final TraceEvent first;
    private final Hop cause;
    private final int round;
    private TraceEvent receipt;

    /**
     * Creates a hop.
     *
     * @param first the sending, or the receipt if the sending was not reported
     * @param cause the last hop that ended at the sender before this one began, or null
     */
    Hop(long id, TraceEvent first, Hop cause) {
        this.id = id;
        this.first = first;
        this.cause = cause;
        round = cause == null ? 1 : cause.round + 1;
    }

    long id() {
        return id;
    }

    Hop cause() {
        return cause;
    }

    /** Returns the length of the chain of hops that led to this one. Hops of one round are concurrent. */
    int round() {
        return round;
    }

    Uid candidate() {
        return first.subject();
    }

    Uid from() {
        return first.isSending() ? first.node() : first.peer();
    }

    Uid to() {
        return first.isSending() ? first.peer() : first.node();
    }

    /** Records how the hop ended: with a receipt, or with its sender skipping the receiver. */
    void end(TraceEvent event) {
        receipt = event;
    }

    boolean hasEnded() {
        return receipt != null;
    }

    boolean isSkipped() {
        return hasEnded() && receipt.is(TraceKind.SKIPPED);
    }

    boolean isOfDeadCandidate() {
        return receipt.isDiscard(Discard.CANDIDATE_DEAD);
    }

    Flight.Fate fate() {
        return switch (hasEnded() ? receipt.type() : TraceKind.TOKEN_PASSED) {
            case TOKEN_SWALLOWED -> Flight.Fate.DISCARDED;
            case NOMINATED -> Flight.Fate.RETURNED;
            default -> Flight.Fate.PASSED;
        };
    }

    TraceEvent firstEvent() {
        return first;
    }

    List<TraceEvent> events() {
        return Stream.of(first, receipt).filter(Objects::nonNull).distinct().toList();
    }
}
