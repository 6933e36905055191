package org.gavel.protocol.heartbeat;

/**
 * Derives the timeouts of protocol.md section 5 from the heartbeat period. All times are in ms.
 *
 * @param crashHints whether a closed port raises a suspicion
 */
public record HeartbeatSettings(long periodMs, boolean crashHints) {
    public static final HeartbeatSettings DEFAULT = new HeartbeatSettings(2_000, true);

    public static final int MISSED_MAX = 3;

    /** However short the period, a peer gets this long to answer, because a garbage collection can take as much. */
    private static final long WAIT_MIN_MS = 160;

    public HeartbeatSettings withPeriodMs(long ms) {
        return new HeartbeatSettings(ms, crashHints);
    }

    public HeartbeatSettings withCrashHints(boolean on) {
        return new HeartbeatSettings(periodMs, on);
    }

    /** Returns after how long a silent peer is suspected although nothing is overdue. */
    public long silenceMs() {
        return periodMs * MISSED_MAX;
    }

    /** Returns how long an overdue peer is probed by a punctual node on a fast network. */
    public long patienceMs() {
        return Math.max(WAIT_MIN_MS, periodMs / 4);
    }

    /** Returns how long a node probes at least before it decides alone. */
    public long aloneMs() {
        return Math.max(2 * WAIT_MIN_MS, periodMs * 3 / 4);
    }

    /** Returns how late a node's timer must be for it to doubt itself instead of others. */
    public long stallMs() {
        return 2 * patienceMs();
    }

    /** Returns after how long without an acknowledgement a link gives up a client or a joining node. */
    public long unacknowledgedMs() {
        return Math.max(6 * WAIT_MIN_MS, periodMs * 5 / 2);
    }

    /** Returns how long a joining node waits to be admitted before it may turn to another manager. */
    public long joinPatienceMs() {
        return unacknowledgedMs();
    }

    /** Returns how long a member waits for the next token on a network without delay. */
    public long noResultMs() {
        return takeOverMs() / 2;
    }

    /** Returns how long the winner of an election has to start serving. */
    public long takeOverMs() {
        return Math.max(6 * WAIT_MIN_MS, periodMs);
    }
}
