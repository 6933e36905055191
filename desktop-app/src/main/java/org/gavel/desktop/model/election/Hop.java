package org.gavel.desktop.model.election;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.gavel.protocol.explain.ElectionMessage;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.ElectionRecord.Discard;

/** A token of the election's list of messages, with its place in the replay. */
final class Hop {
    private final long id;
    private final ElectionMessage message;
    private final Hop cause;
    private final int round;

    /**
     * Creates a hop.
     *
     * @param cause the last hop that ended at the sender before this one began, or null
     */
    Hop(long id, ElectionMessage message, Hop cause) {
        this.id = id;
        this.message = message;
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
        return message.carries();
    }

    Uid from() {
        return message.from();
    }

    Uid to() {
        return message.to();
    }

    /** Returns the receipt, or else the event in which the sender skipped the receiver, or else null. */
    TraceEvent end() {
        return message.receipt() == null ? message.skip() : message.receipt();
    }

    boolean hasEnded() {
        return end() != null;
    }

    boolean isSkipped() {
        return message.fate() == ElectionMessage.Fate.SKIPPED;
    }

    boolean isOfDeadCandidate() {
        return end().isDiscard(Discard.CANDIDATE_DEAD);
    }

    Flight.Fate fate() {
        return switch (message.fate()) {
            case DISCARDED -> Flight.Fate.DISCARDED;
            case RETURNED -> Flight.Fate.RETURNED;
            default -> Flight.Fate.PASSED;
        };
    }

    TraceEvent firstEvent() {
        return message.firstEvent();
    }

    List<TraceEvent> events() {
        return Stream.of(firstEvent(), end())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }
}
