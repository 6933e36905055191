package org.gavel.protocol.link;

/**
 * Says how many times as long as in an auction the members of a large ring wait for each other (protocol.md section 6).
 *
 * <p>A member that addresses all others, such as a new manager, is busy for a time that grows with the ring. If they
 * all repeated their messages or probed it after the usual time, it would get them faster than it can answer.
 *
 * <p>With a factor f above 1, these waits change.
 *
 * <p>A hop: the waits after the first resend are f times as long. Skipping the nominee is no evidence against it.
 *
 * <p>An election: it has f − 1 more seconds to nominate, and as many to collect the promises and take over.
 *
 * <p>Pre-votes: 8/f candidates ask first. Turns and rounds are f times as long.
 *
 * <p>Failure notices: the multicast's rounds are f times as long.
 *
 * <p>A link between members that share no auction: it resends after at least f × 100 ms, and is overdue and looks for a
 * detour at its first resend after f × 500 ms. The manager's own messages do not wait.
 *
 * <p>A busy node: what its lateness adds to its patience with an overdue answer and to an election counts f times. It
 * probes everybody only after a stall of f seconds.
 *
 * <p>A new manager: for 2(f − 1) seconds, neither a waiting client nor a late acknowledgement is evidence against it,
 * and fewer lookups are forwarded to it.
 */
public final class WaitFactor {
    private static final int MEMBERS_PER_STEP = 5;

    /** Longer waits would make each lost datagram cost seconds. */
    private static final int MAX = 6;

    private WaitFactor() {}

    /** Returns 1 for up to nine members, 2 for ten, and 6 for thirty or more. */
    public static int of(int members) {
        return Math.max(1, Math.min(MAX, members / MEMBERS_PER_STEP));
    }
}
