package org.gavel.node.server.api;

import java.util.Set;
import org.gavel.protocol.host.BoundedCollections;

/**
 * Limits the lookups that a member forwards to the manager, because every member receives a client's broadcasts. New
 * searches have a reserve of their own, so that clients that search in vain cannot crowd them out.
 */
final class ForwardingBudget {
    static final long INTERVAL_MS = 200;

    /** The members together forward this many new searches at once. */
    private static final int RESERVE = 64;

    private final Set<Long> forwarded = BoundedCollections.set(4 * RESERVE);
    private long nextMs = Long.MIN_VALUE;
    private long reserveFullAtMs = Long.MIN_VALUE;

    /**
     * Returns true if this lookup may be forwarded now, and counts it. A manager that is several times slower than
     * usual gets that many times fewer.
     *
     * @param repeatPauseMs the limit for one datagram to the manager; a lookup and its reply are three
     */
    boolean take(long requestId, int members, long slowdown, long repeatPauseMs, long nowMs) {
        if (nowMs < nextMs) {
            return slowdown == 1 && takeFromReserve(requestId, members, nowMs);
        }
        nextMs = nowMs + slowdown * INTERVAL_MS + 3 * repeatPauseMs;
        forwarded.add(requestId);
        return true;
    }

    /** Returns true if this lookup is a new search for which the reserve has room, and counts it. */
    private boolean takeFromReserve(long requestId, int members, long nowMs) {
        if (forwarded.contains(requestId) || reserveFullAtMs >= nowMs + RESERVE / members * INTERVAL_MS) {
            return false;
        }
        reserveFullAtMs = Math.max(nowMs, reserveFullAtMs) + INTERVAL_MS;
        forwarded.add(requestId);
        return true;
    }
}
