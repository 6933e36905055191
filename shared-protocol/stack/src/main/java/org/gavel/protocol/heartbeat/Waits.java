package org.gavel.protocol.heartbeat;

/**
 * How long a member of a group waits for each step, given what it has measured (protocol.md section 5). All times are
 * in ms. On a punctual machine, only the time for a token's lap depends on the size of the group.
 *
 * @param members the size of the group
 * @param roundTripMs the smoothed round trip of this node's probes
 * @param latenessMs how late this node's timers have recently fired
 * @param busyMs how late they have fired several times in a row, which a single stall does not explain
 */
public record Waits(HeartbeatSettings settings, int members, long roundTripMs, long latenessMs, long busyMs) {
    /** No member's message is taken to cost more than this. */
    private static final long STEP_MS_MAX = 100;

    private static final long HOP_MS = 50;
    private static final long NOTICE_ROUND_MS = 500;
    private static final long NOTICE_TURN_MS = 20;
    private static final int PRE_VOTE_ROUNDS_PER_HEARTBEAT = 16;

    /** Returns the waits of a punctual node on a network without delay. */
    public static Waits unmeasured(int members) {
        return new Waits(HeartbeatSettings.DEFAULT, members, 0, 0, 0);
    }

    public Waits with(HeartbeatSettings other) {
        return new Waits(other, members, roundTripMs, latenessMs, busyMs);
    }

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

    /**
     * Returns the shortest time between a member's broadcasts. If all broadcast, each handles three datagrams for each.
     */
    public long helloMs() {
        return 3 * queueMs();
    }

    /** Returns how long an overdue peer is probed at least. All the other members may be probing it too. */
    long patienceMs() {
        long baseMs = settings.patienceMs();
        // Slightly late timers are the only warning of a busy machine's first long stall, so they weigh more.
        long warnedMs = baseMs + Math.min(baseMs * 9 / 20, 16 * latenessMs);
        return Math.max(Math.max(warnedMs, Math.min(2 * baseMs, 5 * latenessMs)), baseMs + 2 * queueMs());
    }

    /** Returns after how long a stall this node may have slept. A shorter one may have been work for the group. */
    long sleepMs() {
        return settings.stallMs() + queueMs();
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

    /** Returns the time for a round of pre-votes, which is also one candidate's turn. Its messages are short. */
    public long preVoteMs() {
        return 1 + settings.periodMs() / PRE_VOTE_ROUNDS_PER_HEARTBEAT + graceMs() + queueMs() / 4;
    }

    /**
     * Returns the time before a token is sent again. The extra time is spread over the resends. A suspected successor
     * has had its extra time already, and waiting for it again would let the other members' elections time out.
     */
    public long hopMs(boolean isSuspected) {
        return HOP_MS + (isSuspected ? 0 : (graceMs() + queueMs() / 2) / 4);
    }

    /**
     * Returns how long a member waits for the next token or the announcement, which may have the whole ring to pass.
     */
    public long lapMs() {
        return settings.noResultMs() + members * roundTripMs + graceMs() + queueMs();
    }

    /** Returns the extra time for a nominee's next promise. */
    public long promiseGraceMs() {
        return graceMs() + queueMs();
    }

    /** Returns how long a nominee has to start serving. It asks every member, and then sends to every member. */
    public long takeOverMs() {
        return settings.takeOverMs() + graceMs() + 3 * queueMs();
    }
}
