package org.gavel.protocol.host;

/**
 * A process's logical time (Lamport 1978). Every trace event advances it, every datagram carries it, and a receiver
 * catches up with its sender. An event therefore has a higher time than each of its causes. No decision reads it.
 */
public final class LamportClock {
    /** A datagram advances the clock by at most this much, so that a wild value cannot make it overflow. */
    private static final long STEP_MAX = 1L << 32;

    private long time;

    /** Returns the time of the latest event that this process knows of. */
    public long now() {
        return time;
    }

    /** Returns the time of a new event. */
    public long tick() {
        return ++time;
    }

    /** Catches up with the time that a datagram carries. */
    public void onReceived(long sendersTime) {
        time = Math.max(time, Math.min(sendersTime, time + STEP_MAX));
    }
}
