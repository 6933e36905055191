package org.gavel.protocol.link;

/**
 * Says how many times as long as in an auction the members of a large ring wait for each other (protocol.md section 6).
 *
 * <p>A member that addresses all others, such as a new manager, is busy for a time that grows with the ring. If they
 * all repeated their messages or probed it after the usual time, it would get them faster than it can answer.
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
