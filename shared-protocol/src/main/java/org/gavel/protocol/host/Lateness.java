package org.gavel.protocol.host;

/** The longest recent delay of something, which fades with time (protocol.md section 5, rule 7). */
public final class Lateness {
    private static final long HALF_LIFE_MS = 15_000;

    private long peakMs;
    private long peakAtMs;

    /** Records a delay that has just ended. */
    public void add(long delayMs, long nowMs) {
        if (delayMs > at(nowMs)) {
            peakMs = delayMs;
            peakAtMs = nowMs;
        }
    }

    /** Returns the estimate in ms. It falls linearly within each half-life. */
    public long at(long nowMs) {
        long ageMs = nowMs - peakAtMs;
        long halvedMs = peakMs >> Math.min(Long.SIZE - 1, ageMs / HALF_LIFE_MS);
        return halvedMs - halvedMs * (ageMs % HALF_LIFE_MS) / (2 * HALF_LIFE_MS);
    }
}
