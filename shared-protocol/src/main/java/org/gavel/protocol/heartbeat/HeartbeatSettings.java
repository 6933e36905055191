package org.gavel.protocol.heartbeat;

/**
 * Times of failure detection, in ms (protocol.md section 5).
 *
 * @param periodMs         between two heartbeats
 * @param missedMax        heartbeats that may be missed before a peer is suspected
 * @param directProbes     probes sent by oneself during a verification
 * @param indirectProbes   probes asked of other members during a verification
 * @param verdictMs        length of a verification after missed heartbeats
 * @param hintVerdictMinMs least length of a verification after a crash hint; twice the link's resend timer if that is more
 * @param ownLatenessMs    a node whose own timer ran later than this doubts itself, not others
 * @param crashHints       whether unreachable ports count as hints
 */
public record HeartbeatSettings(long periodMs, int missedMax, int directProbes, int indirectProbes, long verdictMs,
                                long hintVerdictMinMs, long ownLatenessMs, boolean crashHints) {
    public static final HeartbeatSettings DEFAULT = new HeartbeatSettings(2_000, 3, 2, 2, 1_500, 50, 1_000, true);

    /** However short the period, a peer gets this long to answer: a garbage collection can take as much. */
    private static final long WAIT_MIN_MS = 160;

    /** Returns these settings with another period, and with the timeouts that follow from it. */
    public HeartbeatSettings withPeriodMs(long ms) {
        return new HeartbeatSettings(ms, missedMax, directProbes, indirectProbes, Math.max(2 * WAIT_MIN_MS, ms * 3 / 4), hintVerdictMinMs,
            Math.max(2 * WAIT_MIN_MS, ms / 2), crashHints);
    }

    /** Returns how long an overdue peer is probed by a punctual node on a fast network. */
    public long patienceMs() {
        return Math.max(WAIT_MIN_MS, periodMs / 4);
    }

    /** Returns after how long without an acknowledgement a link gives up a client or a joining node. */
    public long unacknowledgedMs() {
        return Math.max(6 * WAIT_MIN_MS, periodMs * 5 / 2);
    }

    /** Returns after how long a silent peer is suspected although nothing is overdue. */
    long silenceMs() {
        return periodMs * missedMax;
    }

    public HeartbeatSettings withCrashHints(boolean on) {
        return new HeartbeatSettings(periodMs, missedMax, directProbes, indirectProbes, verdictMs, hintVerdictMinMs, ownLatenessMs, on);
    }
}
