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

    /**
     * Elections follow no shorter period than this. A token needs 200 ms to skip a silent member, and half of this
     * leaves time to skip two. One floor for all election timeouts keeps them in the same order.
     */
    private static final long ELECTION_PERIOD_MIN_MS = 6 * WAIT_MIN_MS;

    /** The wait before an election that produced no leader is repeated: a delay, plus less than the jitter. */
    public record Retry(long delayMs, long jitterMs) {}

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

    /** Returns how long a joining node waits to be admitted before it may turn to another manager. */
    public long joinPatienceMs() {
        return unacknowledgedMs();
    }

    /** Returns how long an election may run without nominating anybody. */
    public long noResultMs() {
        return electionPeriodMs() / 2;
    }

    /** Returns how long the winner of an election has to start serving. */
    public long takeOverMs() {
        return electionPeriodMs();
    }

    /** Returns when a member of an auction that still has no auctioneer starts another election. */
    public Retry auctioneerRetry() {
        return new Retry(electionPeriodMs() * 3 / 4, electionPeriodMs() / 4);
    }

    /** Returns when a member of a ring that still has no manager starts another election. */
    public Retry managerRetry() {
        return new Retry(electionPeriodMs(), electionPeriodMs() / 2);
    }

    private long electionPeriodMs() {
        return Math.max(ELECTION_PERIOD_MIN_MS, periodMs);
    }

    /** Returns after how long a silent peer is suspected although nothing is overdue. */
    public long silenceMs() {
        return periodMs * missedMax;
    }

    public HeartbeatSettings withCrashHints(boolean on) {
        return new HeartbeatSettings(periodMs, missedMax, directProbes, indirectProbes, verdictMs, hintVerdictMinMs, ownLatenessMs, on);
    }
}
