package org.gavel.protocol.host.udp;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gavel.protocol.host.PassTasks;
import org.gavel.protocol.identity.Address;

/**
 * A host's event loop. It decides when its thread sleeps, what wakes it, and the order of work in each iteration. One
 * thread runs it at a time, and only a write that blocks makes another take over ({@link SpareThread}).
 */
final class HostLoop implements Executor {
    private final Selector selector;
    private final Consumer<Throwable> onFailure;
    private final TimerQueue timers = new TimerQueue();
    private final PassTasks passTasks = new PassTasks();
    private final PostedTasks posted = new PostedTasks();
    private final Polling polling = new Polling();
    private final SpareThread spare = new SpareThread();
    private final Queue<Runnable> lastTasks = new ArrayDeque<>();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Consumer<SelectionKey> drain = this::drain;
    private final Consumer<Runnable> guard = this::guarded;
    private final long originNs = System.nanoTime();
    private Sockets sockets;
    private Consumer<Address> hints;
    private volatile Thread thread;
    private boolean hasSpare;
    /** The store's write that is due at the end of this iteration, or null. */
    private Runnable write;

    private volatile boolean asleep;
    private volatile long pausedUntilNs;
    private long nowNs;
    /** The time at which the loop became idle, or -1 while it is busy. */
    private long idleSinceNs = -1;

    /**
     * Creates a loop.
     *
     * @param onFailure receives exceptions from callbacks, and any failure that stops the loop
     */
    HostLoop(Selector selector, Consumer<Throwable> onFailure) {
        this.selector = selector;
        this.onFailure = onFailure;
    }

    /**
     * Starts the loop's thread.
     *
     * @param crashHints receives the addresses of peers whose port was unreachable
     */
    void start(String name, boolean daemon, Sockets channels, Consumer<Address> crashHints) {
        sockets = channels;
        hints = crashHints;
        refreshNow();
        thread = new Thread(() -> run(true), name);
        thread.setDaemon(daemon);
        thread.start();
    }

    /**
     * Stops the loop after the current iteration. Waits for that, unless it is called on the loop's own thread.
     *
     * @return false if the loop never ran, and so has closed nothing
     */
    boolean stop() {
        closing.countDown();
        if (thread != null && Thread.currentThread() != thread) {
            selector.wakeup();
            try {
                ended.await();
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return thread != null;
    }

    CountDownLatch closing() {
        return closing;
    }

    boolean isClosed() {
        return closing.getCount() == 0;
    }

    /**
     * Runs {@code task} in a later iteration. Any thread may call this.
     *
     * @throws RejectedExecutionException if the loop has stopped or {@link PostedTasks#POSTED_MAX} tasks are waiting
     */
    @Override
    public void execute(Runnable task) {
        if (isClosed()) {
            throw new RejectedExecutionException("this host is closed");
        }
        posted.post(task);
        // The loop sets asleep before it checks the queue, so at least one of the two threads sees the other's write.
        if (asleep) {
            asleep = false;
            selector.wakeup();
        }
    }

    /** Runs the store's write once this iteration's datagrams have left. It replaces one that has not run yet. */
    void lend(Runnable storesWrite) {
        write = storesWrite;
    }

    /** Runs a task last in this iteration, after the store's write and the datagrams that have waited for that. */
    void runLast(Runnable task) {
        lastTasks.add(task);
    }

    /** Freezes the loop for the given time. Any thread may call this. */
    void pauseFor(long ms) {
        pausedUntilNs = sinceOrigin() + TimeUnit.MILLISECONDS.toNanos(ms);
        selector.wakeup();
    }

    TimerQueue timers() {
        return timers;
    }

    PassTasks passTasks() {
        return passTasks;
    }

    /** Returns the cached time, which changes within an iteration only when {@link #refreshNow} is called. */
    long nowNs() {
        return nowNs;
    }

    /** Reads the clock. Any thread may call this. */
    long sinceOrigin() {
        return System.nanoTime() - originNs;
    }

    void refreshNow() {
        nowNs = sinceOrigin();
    }

    boolean isOwnThread() {
        return thread == null || Thread.currentThread() == thread;
    }

    // ---------------------------------------------------------------- one iteration

    /** Runs the loop and stands by in turns, until the loop ends. */
    private void run(boolean isFirst) {
        boolean wasReplaced = !isFirst || !runUntilEnd(false);
        try {
            while (wasReplaced && spare.awaitTakeover()) {
                thread = Thread.currentThread();
                wasReplaced = !runUntilEnd(true);
            }
        } catch (InterruptedException e) {
            onInterrupted(e);
            stop();
        }
    }

    /** Runs the loop until it ends. Returns false if the other thread has taken over before that. */
    private boolean runUntilEnd(boolean takesOver) {
        boolean isOwner = true;
        try {
            if (takesOver) {
                runCompletions();
                finishIteration();
            }
            while (isOwner && !isClosed()) {
                isOwner = iterate();
            }
        } catch (IOException e) {
            onFailure.accept(new UncheckedIOException("the selector failed; this host is shutting down", e));
        } catch (InterruptedException e) {
            onInterrupted(e);
        } catch (Error e) {
            onFailure.accept(e);
        } finally {
            if (isOwner) {
                end();
            }
        }
        return isOwner;
    }

    private void onInterrupted(InterruptedException e) {
        onFailure.accept(
                new IllegalStateException("the host's thread must not be interrupted; this host is shutting down", e));
    }

    private void end() {
        closing.countDown();
        spare.close();
        try {
            close(sockets);
        } finally {
            ended.countDown();
        }
    }

    /** Returns false if the other thread has taken over, and finishes this iteration. */
    private boolean iterate() throws IOException, InterruptedException {
        sleepThroughPause();
        select();
        sockets.drainRested();
        hints();
        posted.run(guard);
        refreshNow();
        timers.run(nowNs, guard);
        endPass();
        if (write != null) {
            if (!runWrite()) {
                return false;
            }
            runCompletions();
        }
        finishIteration();
        return true;
    }

    private boolean runWrite() {
        if (!hasSpare) {
            hasSpare = true;
            new Thread(() -> run(false), thread.getName()).start(); // It is a daemon if this thread is.
        }
        Runnable due = write;
        write = null;
        return spare.cover(() -> guarded(due));
    }

    private void runCompletions() {
        refreshNow();
        posted.run(guard);
        endPass();
    }

    private void finishIteration() {
        if (!lastTasks.isEmpty() && !polling.isBackingOff(nowNs)) {
            yieldCpu(); // A process that the datagrams have woken comes first, if it waits for this core.
        }
        for (Runnable task = lastTasks.poll(); task != null; task = lastTasks.poll()) {
            guarded(task);
            endPass();
        }
        sockets.endPass(nowNs);
    }

    /** Releases the resources of a loop that never ran or has stopped. */
    void close(Sockets channels) {
        channels.close();
        try {
            selector.close();
        } catch (IOException e) {
            onFailure.accept(e);
        }
    }

    private void sleepThroughPause() throws InterruptedException {
        for (long leftNs = pausedUntilNs - sinceOrigin();
                leftNs > 0 && pausedUntilNs != 0;
                leftNs = pausedUntilNs - sinceOrigin()) {
            if (closing.await(leftNs, TimeUnit.NANOSECONDS)) {
                return;
            }
        }
    }

    private void select() throws IOException {
        if (!passTasks.isEmpty() || !lastTasks.isEmpty() || write != null || sockets.hasWork()) {
            selector.selectNow(drain);
        } else {
            idleSinceNs = sinceOrigin();
            if (!polling.shouldPoll(idleSinceNs) || !poll()) {
                sleep();
            }
            wake();
        }
        refreshNow();
    }

    /** Yields the CPU and returns the time afterwards. */
    private long yieldCpu() {
        long beforeNs = sinceOrigin();
        Thread.yield();
        long afterNs = sinceOrigin();
        polling.yielded(beforeNs, afterNs);
        return afterNs;
    }

    /**
     * Busy-polls briefly and returns true if work arrived. It yields in between, because the sender may be waiting for
     * this same core.
     */
    private boolean poll() throws IOException {
        while (yieldCpu() - idleSinceNs < Polling.POLL_NS) {
            if (selector.selectNow(drain) > 0 || !posted.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private void sleep() throws IOException {
        asleep = true;
        boolean wakeupPending = !posted.isEmpty()
                || isClosed()
                || pausedUntilNs > idleSinceNs; // Polling may have consumed the wake-up.
        long waitMs = wakeupPending ? 0 : Math.min(timers.untilFirstMs(sinceOrigin()), sockets.restLeftMs());
        if (waitMs == 0) {
            selector.selectNow(drain);
        } else {
            selector.select(drain, waitMs == Long.MAX_VALUE ? 0 : waitMs);
        }
    }

    private void wake() {
        if (idleSinceNs >= 0) {
            asleep = false;
            polling.waited(idleSinceNs, sinceOrigin());
            idleSinceNs = -1;
        }
    }

    /**
     * Reads a ready channel. The selector calls this from within select, so the loop counts as awake from the first key
     * on.
     */
    private void drain(SelectionKey key) {
        wake();
        sockets.drain(key);
    }

    private void hints() {
        for (Address peer = sockets.nextHint(); peer != null; peer = sockets.nextHint()) {
            Address about = peer;
            guarded(() -> hints.accept(about));
        }
    }

    private void endPass() {
        for (Runnable task = passTasks.next(); task != null; task = passTasks.next()) {
            guarded(task);
        }
    }

    private void guarded(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException e) {
            onFailure.accept(e);
        }
    }
}
