package org.gavel.protocol.host;

/**
 * Decides when an overloaded process discards its unread datagrams (protocol.md section 5). By the time it answered old
 * probes and votes, their senders would have asked again, so the overload would sustain itself.
 *
 * <p>Java does not tell when a datagram arrived. This class therefore measures for how long the process has been
 * reading without catching up. A process that was merely frozen reads its datagrams quickly, and loses none.
 */
public final class Backlog {
    /**
     * With a shorter time, slow nodes that would have recovered lose too many answers. With a longer one, more
     * overloads last.
     */
    public static final long READING_NS_MAX = 4_000_000_000L;

    /**
     * A socket's buffer holds fewer datagrams than this. A process that has read so many has read all that were
     * waiting, even if new ones never let the socket become empty.
     */
    static final int DATAGRAMS_MAX = 8_192;

    private long sinceNs;
    private int datagrams;
    private long shed;

    /** Records that a datagram was read, and returns true if it is to be discarded. */
    public boolean sheds(long nowNs) {
        if (datagrams == 0) {
            sinceNs = nowNs;
        }
        datagrams = (datagrams + 1) % DATAGRAMS_MAX;
        boolean isStale = nowNs - sinceNs > READING_NS_MAX;
        shed += isStale ? 1 : 0;
        return isStale;
    }

    /** Records that the process has read all datagrams that were waiting. */
    public void onCaughtUp() {
        datagrams = 0;
    }

    /** Returns how many datagrams have been discarded. */
    public long shed() {
        return shed;
    }
}
