package org.gavel.protocol.host.udp;

/**
 * Limits the time that a host spends on rejected datagrams, on all channels together, to one part in {@link #SHARE}.
 */
final class RejectionBudget {
    static final int SHARE = 20;
    /** This burst allowance covers the handshakes of a whole room of machines that start together. */
    static final long BURST_NS = 10_000_000;
    /** The cost of a wake-up, which is charged once for all datagrams that are read then. */
    static final long WAKING_NS = 10_000;

    private long earnedNs = Long.MIN_VALUE;

    /**
     * Charges time to the budget.
     *
     * @return the time at which the budget is balanced again, which is in the past if the burst allowance covered the
     *     cost
     */
    long spend(long ns, long nowNs) {
        earnedNs = Math.max(earnedNs, nowNs - SHARE * BURST_NS) + SHARE * (ns + WAKING_NS);
        return earnedNs;
    }
}
