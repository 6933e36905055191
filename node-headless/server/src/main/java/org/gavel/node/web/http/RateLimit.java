package org.gavel.node.web.http;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Keeps a token bucket for each address or guest. When the table is full, it forgets the one unused for longest. */
public final class RateLimit {
    private static final long NS_PER_SECOND = 1_000_000_000;

    private final long costNs;
    private final long burstNs;
    private final String code;
    private final String cause;
    private final LongSupplier nowNs;
    /** Holds the time at which each bucket will be full again. */
    private final Map<Object, Long> fullAtNs = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Object, Long> eldest) {
            return size() > Limits.RATE_KEYS;
        }
    };

    /**
     * Creates a limit.
     *
     * @param code the code of the problem with which it refuses
     * @param cause the problem's first sentence
     */
    public RateLimit(Limits.Rate rate, String code, String cause) {
        this(rate, code, cause, System::nanoTime);
    }

    RateLimit(Limits.Rate rate, String code, String cause, LongSupplier nowNs) {
        costNs = NS_PER_SECOND * rate.seconds() / rate.count();
        burstNs = costNs * rate.burst();
        this.code = code;
        this.cause = cause;
        this.nowNs = nowNs;
    }

    /** Counts one use, or throws a 429 {@link Problem} if none is left. */
    public synchronized void take(Object key) {
        fullAtNs.put(key, fullAfterOneMore(key));
    }

    /** Takes back one use that {@link #take} has counted. */
    public synchronized void giveBack(Object key) {
        fullAtNs.computeIfPresent(key, (same, ns) -> ns - costNs);
    }

    /** Throws like {@link #take}, but counts nothing. */
    public synchronized void check(Object key) {
        fullAfterOneMore(key);
    }

    private long fullAfterOneMore(Object key) {
        long now = nowNs.getAsLong();
        long debtNs = Math.max(0, fullAtNs.getOrDefault(key, now) - now) + costNs;
        if (debtNs > burstNs) {
            throw Problem.tooMany(code, cause, (debtNs - burstNs + NS_PER_SECOND - 1) / NS_PER_SECOND);
        }
        return now + debtNs;
    }
}
