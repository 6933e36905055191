package org.gavel.desktop.testing;

import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.gavel.desktop.feed.AppClock;

/** A clock that moves only when its test says so. Threads that pause on it take their turns one after the other. */
public final class ManualClock implements AppClock {
    /** An evening on a Monday, far from midnight and from any change of the clocks. */
    public static final ZonedDateTime START = ZonedDateTime.parse("2026-12-21T20:30:00Z");

    private final AtomicLong elapsedNs = new AtomicLong();
    /** When each thread's latest pause ends. A thread keeps its entry while it works. */
    private final Map<Thread, Long> wakeMs = new HashMap<>();

    /** Moves the clock in one step, and waits until each thread whose pause has ended begins its next one, or ends. */
    public void advance(long ms) {
        elapsedNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(ms));
        try {
            wakeThreads();
        } catch (InterruptedException e) {
            throw new AssertionError("a thread of the app never paused again", e);
        }
    }

    private synchronized void wakeThreads() throws InterruptedException {
        wakeMs.keySet().removeIf(thread -> !thread.isAlive());
        for (Thread thread : wakeMs.keySet().stream()
                .sorted(Comparator.comparing(wakeMs::get))
                .toList()) {
            if (wakeMs.get(thread) <= elapsedMs()) {
                LockSupport.unpark(thread);
            }
            while (thread.isAlive() && wakeMs.get(thread) <= elapsedMs()) {
                // A thread that ends gives no notice.
                wait(10);
            }
        }
    }

    /** Returns whether any thread waits for this clock. */
    synchronized boolean isInUse() {
        return wakeMs.keySet().stream().anyMatch(Thread::isAlive);
    }

    @Override
    public void pause(long ms) {
        synchronized (this) {
            wakeMs.put(Thread.currentThread(), elapsedMs() + Math.max(1, ms));
            notifyAll();
        }
        LockSupport.park();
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
