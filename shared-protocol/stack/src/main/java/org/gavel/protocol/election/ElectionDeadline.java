package org.gavel.protocol.election;

import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Timers;

/**
 * Says when a member gives up an attempt, or stops waiting for others to begin one. It counts from the last progress.
 */
final class ElectionDeadline {
    private enum Timer {
        NO_RESULT,
        RETRY
    }

    /** Each failed attempt doubles the backoff of the next, up to this many times. */
    private static final int BACKOFFS_MAX = 4;

    /** A random wait of up to this keeps the members from restarting in step. */
    private static final long JITTER_MS = 100;

    private final Host host;
    private final ElectionListener listener;
    private final ElectionRing ring;
    private final Runnable onExpired;
    private final Timers<Timer> timers;

    /** Changes with every progress and at the end, which outdates a retry that is waiting for its pre-vote. */
    private long progress;

    private int failures;

    /** Whether an attempt is running that has not been counted as failed. */
    private boolean mayFail;

    ElectionDeadline(Host host, ElectionListener listener, ElectionRing ring, Runnable onExpired) {
        this.host = host;
        this.listener = listener;
        this.ring = ring;
        this.onExpired = onExpired;
        timers = new Timers<>(host, this::onTimer);
    }

    /** Returns how many attempts in a row have timed out since a leader last served. */
    int failures() {
        return failures;
    }

    void awaitAttempt() {
        if (!timers.isRunning(Timer.NO_RESULT) && !timers.isRunning(Timer.RETRY)) {
            expireIn(Math.max(ring.waits().takeOverMs(), ring.waits().lapMs()));
        }
    }

    void onAttempt() {
        mayFail = true;
        onProgress();
    }

    void onProgress() {
        expireIn(ring.waits().lapMs());
    }

    void onNomination() {
        expireIn(ring.waits().takeOverMs());
    }

    void end() {
        progress++;
        failures = 0;
        mayFail = false;
        timers.cancelAll();
    }

    private void expireIn(long ms) {
        progress++;
        timers.cancel(Timer.RETRY);
        timers.set(Timer.NO_RESULT, ms + ring.waits().backoffMs(failures));
    }

    private void onTimer(Timer timer) {
        if (timer == Timer.NO_RESULT) {
            failures = Math.min(BACKOFFS_MAX, failures + (mayFail ? 1 : 0));
            mayFail = false;
            timers.set(Timer.RETRY, Math.floorMod(host.random(), JITTER_MS + 1));
            return;
        }
        long expired = progress;
        timers.set(Timer.NO_RESULT, ring.waits().noResultMs());
        // On a busy machine, the overdue token may be waiting right behind the replies to the pre-vote.
        listener.beforeRetry(() -> host.atEndOfPass(() -> {
            if (progress == expired) {
                onExpired.run();
            }
        }));
    }
}
