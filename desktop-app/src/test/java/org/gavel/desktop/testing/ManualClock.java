package org.gavel.desktop.testing;

import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.Background;

/** A clock that moves only when its test says so. Threads that pause on it take their turns one after the other. */
public final class ManualClock implements AppClock {
    /** An evening on a Monday, far from midnight and from any change of the clocks. */
    public static final ZonedDateTime START = ZonedDateTime.parse("2026-12-21T20:30:00Z");

    private final AtomicLong elapsedNs = new AtomicLong();
    /** When each thread's latest pause ends. A thread keeps its entry while it works. */
    private final Map<Thread, Long> wakeMs = new HashMap<>();
    /** The threads that the app has made, including those that it has not started yet. */
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();

    private final Background background = new Background(work -> {
        Thread thread = new Thread(work);
        threads.add(thread);
        return thread;
    });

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

    /** Waits until each of the app's threads has ended, or waits for something itself. */
    void finishWork() {
        threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
        for (Thread thread : threads) {
            while (isWorking(thread)) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new AssertionError("the thread '" + thread.getName() + "' never finished its work");
                }
                AppClock.SYSTEM.pause(1);
            }
        }
    }

    private static boolean isWorking(Thread thread) {
        Thread.State state = thread.getState();
        return state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED;
    }

    @Override
    public Background background() {
        return background;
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
