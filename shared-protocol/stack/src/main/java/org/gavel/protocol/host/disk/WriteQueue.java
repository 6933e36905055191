package org.gavel.protocol.host.disk;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Hands writes to the writer thread in batches. A write that can wait does not wake that thread without need. */
final class WriteQueue<T> {
    private static final long NEVER = Long.MAX_VALUE;

    private final long originNs = System.nanoTime();
    private List<T> writes = new ArrayList<>();
    /** The time at which the most urgent write is due. */
    private long dueNs = NEVER;
    /** The time at which the writer looks at the queue by itself. */
    private long wakesNs;

    private Thread sleeper;

    void add(T write, long delayMs) {
        addUnscheduled(write);
        schedule(delayMs);
    }

    /** Adds a write for which the caller will either take the queue itself, or schedule it. */
    synchronized void addUnscheduled(T write) {
        writes.add(write);
    }

    /** Makes the queue due after this time at the latest, even if it is empty. */
    void schedule(long delayMs) {
        Thread toWake = null;
        synchronized (this) {
            dueNs = Math.min(dueNs, nowNs() + TimeUnit.MILLISECONDS.toNanos(delayMs));
            if (dueNs < wakesNs) {
                toWake = sleeper;
                sleeper = null;
            }
        }
        if (toWake != null) {
            LockSupport.unpark(toWake);
        }
    }

    synchronized boolean isEmpty() {
        return writes.isEmpty();
    }

    synchronized boolean isDue() {
        return dueNs <= nowNs();
    }

    /** Returns all writes in their order. */
    synchronized List<T> takeAll() {
        List<T> batch = writes;
        writes = new ArrayList<>();
        dueNs = NEVER;
        return batch;
    }

    /** Returns true once the queue is due, or false after the timeout. */
    boolean awaitDue(long timeoutMs) throws InterruptedException {
        long endNs = nowNs() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!Thread.interrupted()) {
            long sleepNs;
            synchronized (this) {
                long nowNs = nowNs();
                sleeper = null;
                if (dueNs <= nowNs || endNs <= nowNs) {
                    return dueNs <= nowNs;
                }
                sleeper = Thread.currentThread();
                wakesNs = Math.min(dueNs, endNs);
                sleepNs = wakesNs - nowNs;
            }
            LockSupport.parkNanos(sleepNs);
        }
        throw new InterruptedException();
    }

    private long nowNs() {
        return System.nanoTime() - originNs;
    }
}
