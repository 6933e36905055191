package org.gavel.protocol.seal;

/**
 * Detects that a host is locked out of its cluster: for a while it receives only traffic from a secured cluster, and
 * nothing that it can read.
 */
final class SecuredClusterDetector {
    /** A host without a passphrase waits only briefly, because an open cluster answers quickly. */
    static final long OPEN_GRACE_MS = 250;
    /**
     * Anybody can send a notice. A host with the right passphrase must not give up because of one while its cluster is
     * briefly unresponsive.
     */
    static final long SEALED_GRACE_MS = 1_500;

    private static final long REPORT_INTERVAL_MS = 1_000;

    private final long graceMs;
    private final Runnable whenClosed;
    private boolean understood;
    private long sinceMs = -1;
    private long reportedMs = -1;

    SecuredClusterDetector(Admission admission) {
        graceMs = admission.isSealed() ? SEALED_GRACE_MS : OPEN_GRACE_MS;
        whenClosed = admission.whenClosed();
    }

    /** Records a readable datagram from another host, which shows that this host has found its cluster. */
    void understood() {
        understood = true;
    }

    /** Records traffic from a secured cluster that this host cannot read. */
    void onSecuredTraffic(long nowMs) {
        if (understood) {
            return;
        }
        sinceMs = sinceMs < 0 ? nowMs : sinceMs;
        if (nowMs - sinceMs >= graceMs && (reportedMs < 0 || nowMs - reportedMs >= REPORT_INTERVAL_MS)) {
            reportedMs = nowMs;
            whenClosed.run();
        }
    }
}
