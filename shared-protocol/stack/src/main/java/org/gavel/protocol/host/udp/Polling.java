package org.gavel.protocol.host.udp;

/**
 * Decides whether the event loop busy-polls briefly before it sleeps. Waking a sleeping core takes as long as
 * processing a command, so the loop polls while most of its waits are short enough for polling to end them. It never
 * polls below about 1,600 datagrams per second, except once after a burst, or when the machine has other work.
 */
final class Polling {
    /** This covers a command's round trip with the fsync of a fast disk. */
    static final long POLL_NS = 500_000;
    /** Polling starts after this many consecutive waits of at most the polling time. */
    static final int SHORT_WAITS = 12;
    /** A longer wait stops the polling, until this many short ones have made up for it. */
    static final int LONG_WAIT_COST = 4;
    /**
     * A yield that takes longer has lost the core to a busy thread. A sleeping thread would have regained it at once.
     */
    static final long PREEMPTED_NS = 1_000_000;
    /** After losing the core, polling backs off for this multiple of the lost time. */
    static final int BACKOFF_FACTOR = 10;

    private int shortWaits;
    private long backoffUntilNs;

    boolean shouldPoll(long nowNs) {
        return shortWaits == SHORT_WAITS && !isBackingOff(nowNs);
    }

    boolean isBackingOff(long nowNs) {
        return nowNs < backoffUntilNs;
    }

    /** Records that the loop was idle, either polling or asleep, between these two times. */
    void waited(long fromNs, long untilNs) {
        shortWaits = untilNs - fromNs > POLL_NS
                ? Math.max(0, shortWaits - LONG_WAIT_COST)
                : Math.min(SHORT_WAITS, shortWaits + 1);
    }

    /** Records that the loop yielded the CPU between these two times. */
    void yielded(long fromNs, long untilNs) {
        if (untilNs - fromNs > PREEMPTED_NS) {
            backoffUntilNs = untilNs + BACKOFF_FACTOR * (untilNs - fromNs);
        }
    }
}
