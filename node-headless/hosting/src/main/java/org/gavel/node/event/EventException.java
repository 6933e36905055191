package org.gavel.node.event;

/** Says in plain sentences why an event cannot be created, joined, started or changed, and what to do about it. */
public final class EventException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** What is in the way. */
    public enum Kind {
        /** What the user typed, or something on this computer. */
        LOCAL,
        /** The event's folder is a copy, which the user has not confirmed. */
        COPIED,
        /** The event's only copy is damaged, and a part of it can be salvaged. */
        DAMAGED,
        /** Nothing of the event's only copy can be read. */
        LOST,
        /** The event cannot be reached. */
        UNREACHABLE,
        /** The passphrase is not the event's. */
        WRONG_PASSPHRASE,
        /** The event does not allow it now. */
        REFUSED
    }

    private final Kind kind;

    public EventException(Kind kind, String message) {
        this(kind, message, null);
    }

    EventException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
