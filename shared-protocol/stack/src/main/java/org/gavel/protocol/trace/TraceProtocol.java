package org.gavel.protocol.trace;

/** The parts of the stack that report events. Recordings store their words, so a constant is never renamed. */
public enum TraceProtocol implements TraceSource {
    DISCOVERY,
    LINK,
    /** Suspicions and failure notices. */
    HEARTBEAT,
    /** The probes of a suspected node, which are no evidence of a failure. */
    PROBE,
    RING,
    ELECTION,
    MULTICAST,
    REPLICATION,
    /** The reporting of statuses and events itself. */
    MONITOR;

    private final String word = TraceSource.super.word();

    @Override
    public String word() {
        return word;
    }
}
