package org.gavel.protocol.host;

/** The longest recent delay of something, which fades with time (protocol.md section 5, rule 7). */
public final class Lateness {
    private final long halfLifeMs;

    private long peakMs;
    private long peakAtMs;

    public Lateness(long halfLifeMs) {
        this.halfLifeMs = halfLifeMs;
    }

    /** Records a delay that has just ended. */
    public void add(long delayMs, long nowMs) {
        if (delayMs > at(nowMs)) {
            peakMs = delayMs;
            peakAtMs = nowMs;
        }
    }

    /** Halves the estimate at once, because a measurement has contradicted it. */
    public void halve() {
        peakMs /= 2;
    }

    /** Returns the estimate in ms. It falls linearly within each half-life. */
    public long at(long nowMs) {
        long ageMs = nowMs - peakAtMs;
        long halvedMs = peakMs >> Math.min(Long.SIZE - 1, ageMs / halfLifeMs);
        return halvedMs - halvedMs * (ageMs % halfLifeMs) / (2 * halfLifeMs);
    }
}
