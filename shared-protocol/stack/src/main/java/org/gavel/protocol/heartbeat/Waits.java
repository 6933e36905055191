package org.gavel.protocol.heartbeat;

/**
 * How long a member of a group waits for each step of failure detection, of an election and of joining, given what it
 * has measured (protocol.md section 5). All times are in ms. On a punctual machine, only the time for a token's lap
 * depends on the size of the group.
 *
 * @param members the size of the group
 * @param roundTripMs the smoothed round trip of this node's probes
 * @param latenessMs how late this node's timers have recently fired
 * @param busyMs how late they have fired several times in a row, which a single stall does not explain
 */
public record Waits(HeartbeatSettings settings, int members, long roundTripMs, long latenessMs, long busyMs) {
    /** No round of probes is shorter. */
    static final long ROUND_MS_MIN = 50;

    /** However short the period, a peer gets this long to answer, because a garbage collection can take as much. */
    private static final long WAIT_MS_MIN = 160;
    /**
     * The next stall may be this many times the longest that was seen. If stalls are distributed exponentially, one in
     * 3,003 exceeds five times the longest of the ten before it.
     */
    private static final int STALL_MARGIN = 5;
    /**
     * A machine that has only just become slow has shown a single delay, and one stall in sixteen exceeds fifteen times
     * that.
     */
    private static final int FIRST_STALL_MARGIN = 15;
    /** No member's message is taken to cost more than this. */
    private static final long STEP_MS_MAX = 100;

    /** Even the leader of a small group has a queue, because three followers and the manager write to it. */
    private static final int SENDERS_MIN = 4;

    private static final long HOP_MS = 50;
    private static final long NOTICE_ROUND_MS = 500;
    private static final long NOTICE_TURN_MS = 20;
    private static final long SILENCE_CHECK_MS_MIN = 20;
    private static final long SEARCH_MS = 1_000;
    private static final int SILENCE_CHECKS_PER_HEARTBEAT = 8;
    private static final int PRE_VOTE_ROUNDS_PER_HEARTBEAT = 16;
    private static final int ROUNDS_PER_PATIENCE = 8;
    private static final int PROBES_PER_PATIENCE_MIN = 4;

    /** Returns the waits of a punctual node on a network without delay. */
    public static Waits unmeasured(int members) {
        return new Waits(HeartbeatSettings.DEFAULT, members, 0, 0, 0);
    }

    public Waits with(HeartbeatSettings other) {
        return new Waits(other, members, roundTripMs, latenessMs, busyMs);
    }

    // ---------------------------------------------------------------- allowances for slow machines

    /** Returns the extra time for one step of another node, which is probably as slow as this one. */
    public long graceMs() {
        return 2 * latenessMs;
    }

    /**
     * Returns how long a node as slow as this one needs for a message from every member. If they all repeated their
     * messages to a leader sooner, it would get them faster than it can answer.
     */
    public long queueMs() {
        return members * Math.min(busyMs, STEP_MS_MAX);
    }

    /**
     * Returns the shortest time between two repetitions to a peer that all members send to, such as a resend, a probe
     * or a forwarded lookup. This limit is what keeps a busy leader from being overloaded.
     */
    long repeatMs(long replyMs) {
        return Math.max(queueMs(), 2 * Math.max(0, replyMs - STEP_MS_MAX));
    }

    // ---------------------------------------------------------------- failure detection

    /** Returns after how long a silent peer is suspected although nothing is overdue. */
    public long silenceMs() {
        return settings.periodMs() * HeartbeatSettings.MISSED_MAX;
    }

    long silenceCheckMs() {
        return Math.max(SILENCE_CHECK_MS_MIN, settings.periodMs() / SILENCE_CHECKS_PER_HEARTBEAT);
    }

    /** Returns how long an overdue peer is probed by a punctual node on a fast network. */
    public long basePatienceMs() {
        return Math.max(WAIT_MS_MIN, settings.periodMs() / 4);
    }

    /**
     * Returns how long an overdue peer is probed. All the other members may be probing it too.
     *
     * @param peerLatenessMs how late its replies have recently been
     * @param isReplaceable whether it leads this node and has no claim to that role; it then gets no more credit than a
     *     machine as slow as this one needs, because a leader has more work and stalls longer
     */
    long patienceMs(long peerLatenessMs, boolean isReplaceable, long linkRoundTripMs) {
        long ownStallMs = STALL_MARGIN * latenessMs;
        long creditedMs = isReplaceable ? Math.min(peerLatenessMs, ownStallMs) : peerLatenessMs;
        long queueMs = Math.max(queueMs(), SENDERS_MIN * Math.min(busyMs, STEP_MS_MAX));
        // A single delay is weak evidence, so it lengthens the probing by at most half. Each round of probes is rounded
        // up to a whole millisecond, and that counts towards the half.
        long firstStallMs = Math.min(basePatienceMs() / 2 - ROUNDS_PER_PATIENCE, FIRST_STALL_MARGIN * latenessMs);
        long shortestMs =
                basePatienceMs() + Math.max(firstStallMs, Math.min(basePatienceMs(), ownStallMs)) + 2 * queueMs;
        return Math.max(shortestMs, STALL_MARGIN * creditedMs) + 2 * linkRoundTripMs;
    }

    /**
     * Returns how long a replaceable leader is probed on a cable or on one machine, if no suspicion has been false for
     * a while. Nothing but a stall delays an answer there, and a mistake costs only one short failover.
     *
     * @param peerLatenessMs how late its replies have been in the last seconds
     */
    long calmPatienceMs(long peerLatenessMs) {
        return Math.max(WAIT_MS_MIN, settings.periodMs() / 10) + 2 * Math.max(latenessMs, peerLatenessMs);
    }

    /** Returns the length of a round of probes for an overdue answer. */
    static long overdueRoundMs(long patienceMs) {
        return (patienceMs + ROUNDS_PER_PATIENCE - 1) / ROUNDS_PER_PATIENCE;
    }

    /** Returns the length of a round after silence. Two of them pass before a node decides alone. */
    long silenceRoundMs() {
        return aloneMs() / 2;
    }

    /** Returns the length of the round after a crash hint, in which a relayed probe makes two round trips. */
    long crashRoundMs(long oneRoundTripMs) {
        return Math.min(aloneMs(), Math.max(ROUND_MS_MIN, 2 * oneRoundTripMs));
    }

    /** Returns the length of the next round for a peer that has exhausted the patience, or is dead. */
    long doubledRoundMs(long lastRoundMs, long patienceMs, boolean isDead) {
        long longestMs = isDead ? settings.periodMs() : basePatienceMs();
        return Math.max(overdueRoundMs(patienceMs), Math.min(2 * lastRoundMs, longestMs));
    }

    /** Returns the pause between two probes, which is so short that one lost datagram cannot exhaust the patience. */
    static long probePauseMs(long repeatMs, long patienceMs) {
        return Math.min(repeatMs, patienceMs / PROBES_PER_PATIENCE_MIN);
    }

    /**
     * Returns that pause for one of many witnesses. They make up for each other's lost probes, and together could
     * overload a living manager.
     *
     * @param probedForMs the time from the beginning of the suspicion until the last probe
     */
    static long sharedProbePauseMs(long repeatMs, long patienceMs, long probedForMs) {
        return Math.max(repeatMs, Math.max(patienceMs / 2, probedForMs));
    }

    /** Returns how long a witness's agreement counts. */
    long agreementMs(long patienceMs) {
        return Math.max(settings.periodMs(), 2 * patienceMs);
    }

    /** Returns how long a node probes at least before it decides alone. */
    long aloneMs() {
        return Math.max(2 * WAIT_MS_MIN, settings.periodMs() * 3 / 4);
    }

    /** Returns how late a node's timer must be for it to doubt itself instead of others. */
    long stallMs() {
        return 2 * basePatienceMs();
    }

    /** Returns after how long a stall this node may have slept. A shorter one may have been work for the group. */
    long sleepMs() {
        return stallMs() + queueMs();
    }

    /** Returns after how long without an acknowledgement a link gives up a client or a joining node. */
    public long unacknowledgedMs() {
        return Math.max(6 * WAIT_MS_MIN, settings.periodMs() * 5 / 2);
    }

    /** Returns the time between two repetitions of a failure notice, and between two reminders of its origin. */
    public long noticeRoundMs() {
        return NOTICE_ROUND_MS + queueMs();
    }

    /** Returns how long a monitor leaves a failure notice to those before it, whose notice takes one trip. */
    public long noticeTurnMs(boolean hasCrashed) {
        // After a crash, the others wait for this notice, and their rounds end at different times anyway.
        return NOTICE_TURN_MS + (hasCrashed ? 0 : roundTripMs / 2 + latenessMs);
    }

    // ---------------------------------------------------------------- elections

    /** Returns the time for a round of pre-votes, which is also one candidate's turn. Its messages are short. */
    public long preVoteMs() {
        return 1 + settings.periodMs() / PRE_VOTE_ROUNDS_PER_HEARTBEAT + graceMs() + queueMs() / 4;
    }

    /**
     * Returns the time before a token is sent again. The extra time is spread over the resends. A suspected successor
     * has had its extra time already, and waiting for it again would let the other members' elections time out.
     *
     * @param failures the failed attempts; the six sendings before a skip then use under half of the lap's backoff
     */
    public long hopMs(boolean isSuspected, int failures) {
        return HOP_MS + (isSuspected ? 0 : (graceMs() + queueMs() / 2) / 4) + backoffMs(failures) / 16;
    }

    /** Returns how long a member waits for the next token on a network without delay. */
    public long noResultMs() {
        return baseTakeOverMs() / 2;
    }

    /**
     * Returns how long a member waits for the next token or the announcement, which may have the whole ring to pass.
     */
    public long lapMs() {
        return noResultMs() + members * roundTripMs + graceMs() + queueMs();
    }

    /** Returns the extra time for a lap and for taking over, after this many failed attempts in a row. */
    public long backoffMs(int failures) {
        return ((1L << failures) - 1) * noResultMs() / 2;
    }

    /** Returns the extra time for a nominee's next promise. */
    public long promiseGraceMs() {
        return graceMs() + queueMs();
    }

    /** Returns how long a nominee has to start serving. It asks every member, and then sends to every member. */
    public long takeOverMs() {
        return baseTakeOverMs() + graceMs() + 3 * queueMs();
    }

    /** Returns how long a half-connected node lets the others try, which is enough for two more to fail. */
    public long standBackMs() {
        return 3 * (lapMs() + takeOverMs());
    }

    private long baseTakeOverMs() {
        return Math.max(6 * WAIT_MS_MIN, settings.periodMs());
    }

    // ---------------------------------------------------------------- joining

    /**
     * Returns the shortest time between a node's broadcasts. If all broadcast, each handles three datagrams for each.
     */
    public long helloMs() {
        return 3 * queueMs();
    }

    /**
     * Returns how long a node waits for a ring to answer its search, or its request to join. Searching nodes may have
     * different heartbeats, so this does not depend on the period.
     */
    public long searchMs() {
        return SEARCH_MS + helloMs();
    }

    /**
     * Returns how long the searching nodes have to elect the one that bootstraps a ring, and to hear from that ring.
     */
    public long bootstrapMs() {
        return 3 * searchMs();
    }

    /** Returns after how long a silent ring is gone. Its members would answer every search. */
    public long ringSilenceMs() {
        return 5 * searchMs();
    }

    /** Returns how long a joining node waits to be admitted before it may turn to another manager. */
    public long joinPatienceMs() {
        return unacknowledgedMs();
    }
}
