package org.gavel.protocol.monitor;

import org.gavel.protocol.host.Host;

/** Runs a task once for many requests, and keeps it out of the way of an election. */
final class BatchTimer {
    /** An election counts as over when its last event is this old. */
    static final long QUIET_MS = 100;

    /** The app calls a node late 400 ms after a status was due, so no election may delay one for longer than this. */
    static final long POSTPONED_MS_MAX = 250;

    private final Host host;
    private final Runnable task;
    private Host.Cancellable timer;
    private long dueMs;
    private long quietAtMs = Long.MIN_VALUE;

    BatchTimer(Host host, Runnable task) {
        this.host = host;
        this.task = task;
    }

    /** Schedules the task, unless it is already due sooner. */
    void runWithin(long delayMs) {
        if (timer == null || host.nowMs() + delayMs < dueMs) {
            if (timer != null) {
                timer.cancel();
            }
            dueMs = host.nowMs() + delayMs;
            timer = host.schedule(delayMs, this::onTimer);
        }
    }

    void onElectionEvent() {
        quietAtMs = host.nowMs() + QUIET_MS;
    }

    private void onTimer() {
        long runAtMs = Math.min(quietAtMs, dueMs + POSTPONED_MS_MAX);
        long nowMs = host.nowMs();
        if (runAtMs > nowMs) {
            timer = host.schedule(runAtMs - nowMs, this::onTimer);
        } else {
            timer = null;
            task.run();
        }
    }
}
