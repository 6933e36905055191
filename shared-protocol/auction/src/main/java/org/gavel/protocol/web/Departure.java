package org.gavel.protocol.web;

import org.gavel.protocol.wire.Worded;

/** Says whether a computer is leaving an event, and what it does with its data once it has handed over. */
public enum Departure implements Worded {
    /** The computer stays. */
    NONE,
    /** It was removed while it was off, so its copies may hold something that the event lacks. */
    KEEP_COPIES,
    /** It deletes its copies, and remains a desk. */
    DELETE_COPIES,
    /** It deletes everything about the event, including the passphrase. */
    FORGET_EVENT
}
