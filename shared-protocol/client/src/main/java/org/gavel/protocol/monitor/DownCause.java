package org.gavel.protocol.monitor;

import org.gavel.protocol.wire.Worded;

/** How a node went down, as far as the evidence shows. The constants go from the vaguest to the most exact. */
public enum DownCause implements Worded {
    /** It may have crashed, or it may be frozen or cut off. */
    SILENT("stopped responding", "it is not responding"),
    /** Its process has exited, or nothing listens on its port. */
    CRASHED("crashed", "its process has exited"),
    /** The user cut its power. */
    POWER_OFF("lost power", "its power was cut"),
    /** It announced a graceful shutdown. */
    SHUT_DOWN("shut down", "it has shut down");

    private final String predicate;
    private final String reason;

    DownCause(String predicate, String reason) {
        this.predicate = predicate;
        this.reason = reason;
    }

    /** Returns the words that follow the node's name, such as "crashed". */
    public String predicate() {
        return predicate;
    }

    /** Returns a clause that says why the node counts as down. */
    public String reason() {
        return reason;
    }

    /** Returns the more exact of the two. */
    public DownCause refinedBy(DownCause other) {
        return other.compareTo(this) > 0 ? other : this;
    }
}
