package org.gavel.desktop.testing;

import java.time.ZonedDateTime;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.gavel.desktop.feed.AppClock;

/** A clock that moves only when its test says so. */
public final class ManualClock implements AppClock {
    /** An evening on a Monday, far from midnight and from any change of the clocks. */
    public static final ZonedDateTime START = ZonedDateTime.parse("2026-12-21T20:30:00Z");

    private final AtomicLong elapsedNs = new AtomicLong();

    public void advance(long ms) {
        elapsedNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    @Override
    public ZonedDateTime now() {
        return START.plusNanos(elapsedNs.get());
    }

    @Override
    public long elapsedNs() {
        return elapsedNs.get();
    }
}
