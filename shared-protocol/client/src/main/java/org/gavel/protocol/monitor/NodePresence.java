package org.gavel.protocol.monitor;

/** What an observer knows about whether a node runs. */
public enum NodePresence {
    RESPONDING,
    /** It responds to the observer, but the part of its group that has the most votes does not reach it. */
    CUT_OFF,
    /** It has been started, and is not ready yet. */
    STARTING,
    /** A user has frozen it for a while. */
    FROZEN,
    /** A user has disconnected it from everything. */
    ISOLATED,
    /** Nothing arrives from it. It may be off, or running out of sight. */
    SILENT,
    /** It has crashed or shut down, or a user has switched it off. */
    DOWN;

    /** Returns whether the node's reports arrive. */
    public boolean isHeard() {
        return this == RESPONDING || this == CUT_OFF;
    }
}
