package org.gavel.desktop.model;

/** How a node went down, as far as the evidence shows. The constants go from the vaguest to the most exact. */
public enum Failure {
    /** It stopped responding. It may have crashed, or it may be frozen or cut off. */
    SILENT,
    /** Its process has exited, or nothing listens on its port. */
    CRASHED,
    /** It announced a graceful shutdown. */
    SHUT_DOWN;

    static final String SHUTDOWN_REASON = "shut down";

    /** Returns the failure that a {@link NodeView#why() reason} describes. */
    public static Failure of(String why) {
        if (why.contains(SHUTDOWN_REASON)) {
            return SHUT_DOWN;
        }
        return why.contains("its port is") || why.contains("exited") ? CRASHED : SILENT;
    }
}
