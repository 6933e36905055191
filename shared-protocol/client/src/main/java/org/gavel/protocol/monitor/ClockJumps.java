package org.gavel.protocol.monitor;

import org.gavel.protocol.host.Host;
import org.gavel.protocol.trace.TraceEvent;

/** Notices when this node's wall clock jumps, by comparing it with the monotonic clock. */
final class ClockJumps {
    /** The two clocks round differently. */
    private static final long ROUNDING_MS = 2;

    private final Host host;
    private long differenceMs;
    private long totalMs;

    ClockJumps(Host host) {
        this.host = host;
        differenceMs = host.wallClockMs() - host.readClockMs();
    }

    /** Returns how far the clock has jumped since the last call. */
    long check() {
        long beforeMs = host.readClockMs();
        long jumpMs = host.wallClockMs() - beforeMs - differenceMs;
        boolean wasInterrupted = host.readClockMs() - beforeMs > 1;
        if (wasInterrupted || Math.abs(jumpMs) <= ROUNDING_MS) {
            return 0;
        }
        differenceMs += jumpMs;
        totalMs += jumpMs;
        return jumpMs;
    }

    long totalMs() {
        return totalMs;
    }

    /**
     * Dates an earlier event by the clock as it is now. A jump forwards may also have been a sleep, after which the
     * event's time is still right, so it only makes that time uncertain.
     */
    static TraceEvent redated(TraceEvent event, long jumpMs) {
        return event.at(event.atMs() + Math.min(0, jumpMs), event.clockErrorMs() + Math.max(0, jumpMs));
    }
}
