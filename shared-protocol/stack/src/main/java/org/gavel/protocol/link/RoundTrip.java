package org.gavel.protocol.link;

/** The resend timer of RFC 6298, section 2, in ns inside; {@code G} (clock granularity) is 1 ms as the host's timers are. */
final class RoundTrip {
    private static final long GRANULARITY_NS = 1_000_000;

    /** These first expiries double the timer only up to {@link #QUICK_MS}, because on Wi-Fi a few losses in a row are no sign of congestion. */
    private static final int QUICK_EXPIRIES = 3;
    private static final long QUICK_MS = 120;

    /** A round trip between two stations on Wi-Fi takes longer than this. */
    private static final long WIRE_NS = 2_000_000;
    /** A cable loses nothing for this long. */
    private static final long LOSSLESS_MS = 60_000;

    private final LinkSettings settings;
    private long smoothedNs;
    private long variationNs;
    private long lastNs;
    /** When the link last recovered from a resend. */
    private long recoveredMs = Long.MIN_VALUE / 2;
    private long leastNs = Long.MAX_VALUE;
    private long timerMs;
    private int backoff;
    private long sampledMs;

    RoundTrip(LinkSettings settings) {
        this.settings = settings;
        timerMs = settings.resendInitialMs();
    }

    /** A round trip of something sent exactly once (Karn's rule is the caller's). */
    void sample(long ns, long nowMs) {
        sampledMs = nowMs;
        lastNs = ns;
        recoveredMs = backoff > 0 ? nowMs : recoveredMs;
        leastNs = Math.min(leastNs, ns);
        if (smoothedNs == 0) {
            smoothedNs = Math.max(1, ns);
            variationNs = ns / 2;
        } else {
            variationNs += (Math.abs(smoothedNs - ns) - variationNs) / 4;
            smoothedNs = Math.max(1, smoothedNs + (ns - smoothedNs) / 8);
        }
        long ns4 = smoothedNs + Math.max(GRANULARITY_NS, 4 * variationNs);
        timerMs = Math.min(settings.resendMaxMs(), Math.max(settings.resendMinMs(), (ns4 + 999_999) / 1_000_000));
        backoff = 0;
    }

    /** A new link number begins. */
    void reopened() {
        backoff = 0;
    }

    /**
     * Stays until the next sample, as Karn and Partridge (1987) ask: an acknowledgement of what was sent twice does not end it. Else a path that has become
     * slower than the timer is never measured again, and each datagram goes over it twice and more for ever.
     */
    void expired() {
        backoff = Math.min(backoff + 1, 10);
    }

    long timerMs() {
        return Math.min(settings.resendMaxMs(), Math.max(Math.min(QUICK_MS, timerMs << backoff), timerMs << Math.max(0, backoff - QUICK_EXPIRIES)));
    }

    /** For who waits for an answer over a link that may have been idle: an old sample says no more than none. */
    long patienceMs(long nowMs) {
        boolean old = nowMs - sampledMs > settings.sampleLastsMs();
        return old ? Math.max(settings.resendInitialMs(), timerMs()) : timerMs();
    }

    /** Most samples include the wait for an acknowledgement, so only the least one shows the medium. The last one shows a change. */
    boolean isWired(boolean isOnThisMachine, long nowMs) {
        boolean isCable = leastNs < WIRE_NS && nowMs - recoveredMs >= LOSSLESS_MS;
        return (isOnThisMachine || isCable) && lastNs < 2 * settings.ackDelayMs() * 1_000_000;
    }

    long smoothedMicros() {
        return (smoothedNs + 999) / 1000;
    }
}
