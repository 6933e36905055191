package org.gavel.protocol.host.udp;

/**
 * Whether the loop looks for work for a moment before it sleeps. To wake a sleeping core takes as long as all that a node does for a bid, so it does while datagrams follow
 * each other closely. A node with less than some thousands a second never does, nor one whose machine has other work.
 */
final class Polling {
    /** A round trip on a LAN. */
    static final long POLL_NS = 150_000;
    /** Waits in a row that ended within twice that, before it begins. */
    static final int SHORT_WAITS = 8;
    /** A poll that took longer gave its core to somebody who kept it: a sleeper would have got it back at once. */
    static final long OUSTED_NS = 1_000_000;
    /** So many times what was lost then passes before the next try. */
    static final int REST_FACTOR = 10;

    private int shortWaits;
    private long restsUntilNs;

    boolean isWorthIt(long nowNs) {
        return shortWaits == SHORT_WAITS && !rests(nowNs);
    }

    boolean rests(long nowNs) {
        return nowNs < restsUntilNs;
    }

    /** The loop had nothing to do between these two times, polling or asleep. */
    void waited(long fromNs, long untilNs) {
        shortWaits = untilNs - fromNs > 2 * POLL_NS ? 0 : Math.min(SHORT_WAITS, shortWaits + 1);
    }

    /** It let others run between these two. */
    void yielded(long fromNs, long untilNs) {
        if (untilNs - fromNs > OUSTED_NS) {
            restsUntilNs = untilNs + REST_FACTOR * (untilNs - fromNs);
        }
    }
}
