package org.gavel.desktop.model.log;

import org.gavel.protocol.monitor.EntrySummary;

/**
 * One of the last entries of a replicated log, in one node's copy.
 *
 * @param index in the log; cells of several nodes stand in columns by it
 * @param label 'epoch.index', or empty for a missing one
 * @param summary what the entry is; null if its node has not reported that
 */
public record LogCell(long index, String label, State state, EntrySummary summary) {
    /** Returns the epoch in which the entry was appended, or an empty string if that is not known. */
    public String epoch() {
        return label.substring(0, Math.max(0, label.indexOf('.')));
    }

    /** What this copy has of the entry. */
    public enum State {
        /** Held, and known committed. */
        COMMITTED,
        /** Held only. */
        HELD,
        /** Others hold it, this one does not. */
        MISSING,
        /** Its bidder was told that it is accepted, and it is lost: so it is without a rule of the protocol. */
        LOST,
        /** Others have told of it since this one spoke last: not known yet. */
        UNTOLD
    }
}
