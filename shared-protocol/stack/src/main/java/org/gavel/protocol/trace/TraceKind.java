package org.gavel.protocol.trace;

import org.gavel.protocol.wire.Worded;

/**
 * What a {@link TraceEvent} reports. JSON, recordings and lesson files name a kind by its {@link #word}, such as
 * {@code token-sent}. Several protocols may use the same kind.
 */
public enum TraceKind implements Worded {
    // Discovery and membership.
    START,
    SEARCHING,
    /** A member has answered the broadcast of a searching node, which is the event's peer. */
    HELLO_ANSWERED,
    FOUNDER,
    NO_FOUNDER,
    FOUNDING,
    JOINED,
    UNANSWERED,
    BOUND,
    SPLIT,

    // The failure detector.
    SUSPECTED,
    PROBED,
    PROBE_REQUESTED,
    PROLONGED,
    CLEARED,
    DEAD,
    TWIN,
    RESTARTED,
    DISK_HANGS,
    DISK_RECOVERED,

    // The ring and its manager.
    VIEW,
    LEARNER,
    /** A learner has acknowledged the whole log to its leader. */
    CAUGHT_UP,
    /** The manager has installed the first view that includes the event's peer. */
    ADMITTED,
    REFUSED,
    REBALANCED,
    DRAINING,
    UNKNOWN_COMMAND,
    WORD,

    // Elections.
    STARTED,
    TOKEN_SENT,
    TOKEN_REPAIRED,
    TOKEN_PASSED,
    TOKEN_SWALLOWED,
    SKIPPED,
    NOMINATED,
    ELECTED_SENT,
    ELECTED,
    /** An announcement has arrived that tells its receiver nothing new, as when it is back at the winner. */
    ELECTED_RECEIVED,

    // The roles in a replicated group.
    CANDIDATE,
    PROMISED,
    SERVING,
    FOLLOWS,
    LED,
    FENCED,
    TAKE_OVER_FAILED,
    FRESH_EPOCH,
    FORGOTTEN,
    FOREIGN_LOG,
    IMPLAUSIBLE,
    UNEXPECTED,
    CORRUPTION,

    // The two ends of a group's messages.
    PREPARE_SENT,
    PREPARE_RECEIVED,
    PROMISE_SENT,
    PROMISE_RECEIVED,
    REFUSAL_SENT,
    REFUSAL_RECEIVED,
    FETCH_SENT,
    FETCH_RECEIVED,
    FETCHED_SENT,
    FETCHED_RECEIVED,
    SUBMIT_RECEIVED,
    APPEND_SENT,
    APPEND_RECEIVED,
    HELD_SENT,
    HELD_RECEIVED,
    COMMIT_SENT,
    COMMITTED,
    DELIVERED_SENT,
    /** The leader has sent a committed entry to a participant again, because it was not acknowledged in time. */
    DELIVERED_REPAIRED,
    /** A participant has acknowledged a committed entry. */
    DELIVERY_ACKNOWLEDGED,

    // Groups other than the ring.
    ASSIGNED,
    LEFT,
    RECOVERED,
    NO_COPY,

    // A client's session.
    LOOKING,
    ATTACHING,
    ATTACHED,
    ENDED,
    MALFORMED,

    // Multicast, links and monitoring.
    FLUSHED,
    GAVE_UP,
    CUT,
    DROPPED,
    SEND_FAILED,
    UNREADABLE,

    // Injected faults.
    FAULT_INJECTED,
    FAULT_ENDED,

    // The desktop app concludes these, and no node traces them.
    SILENT,
    CRASHED,
    POWER_OFF,
    SHUT_DOWN,
    RESULT,

    /** Any other word, such as one of the application or of another version. The event keeps that word. */
    OTHER;

    private final String word = Worded.super.word().replace('_', '-');

    /** Returns the kind with this word, or {@link #OTHER}. */
    public static TraceKind of(String word) {
        return Worded.findOr(TraceKind.class, word, OTHER);
    }

    @Override
    public String word() {
        return word;
    }
}
