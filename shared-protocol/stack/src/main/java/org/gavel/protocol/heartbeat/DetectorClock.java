package org.gavel.protocol.heartbeat;

import java.util.function.LongConsumer;
import org.gavel.protocol.host.Host;

/** Runs the failure detector's timers, and measures how late they fire. */
final class DetectorClock {
    /** An idle Windows wakes a sleeping thread up to this late. */
    private static final long TICK_MS = 16;

    private final Host host;
    private final HeartbeatSettings settings;
    private final Patience patience;
    private final LongConsumer onStall;
    private long lastStallMs = Long.MIN_VALUE / 2;
    private boolean stopped;

    /** Creates the clock. {@code onStall} gets the length of each stall of this node, before any action runs. */
    DetectorClock(Host host, HeartbeatSettings settings, Patience patience, LongConsumer onStall) {
        this.host = host;
        this.settings = settings;
        this.patience = patience;
        this.onStall = onStall;
    }

    /** Runs the action later, and gives it the timer's lateness in ms. */
    Host.Cancellable after(long delayMs, LongConsumer action) {
        long dueMs = host.nowMs() + delayMs;
        return host.schedule(delayMs, () -> {
            if (stopped) {
                return;
            }
            long lateMs = Math.max(host.nowMs() - dueMs, host.lastTimerLatenessMs());
            patience.onTimerLate(lateMs, delayMs == 0 ? lateMs : lateMs - TICK_MS);
            if (lateMs > settings.stallMs() && host.nowMs() - lastStallMs > settings.stallMs()) {
                lastStallMs = host.nowMs();
                onStall.accept(lateMs);
            }
            action.accept(lateMs);
        });
    }

    /** Measures how long this node needs for what it has just sent. An idle node's other timers are rarely late. */
    void timeWork() {
        after(0, patience::onWorkDone);
    }

    void every(long firstMs, long periodMs, Runnable action) {
        after(firstMs, lateMs -> {
            every(periodMs - lateMs % periodMs, periodMs, action);
            action.run();
        });
    }

    void stop() {
        stopped = true;
    }
}
