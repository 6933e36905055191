package org.gavel.protocol.heartbeat;

import java.util.function.LongConsumer;
import org.gavel.protocol.host.Host;

/** Runs the failure detector's timers, and measures how late they fire. */
final class DetectorClock {
    /** An idle Windows wakes a sleeping thread up to this late. */
    private static final long TICK_MS = 16;

    private final Host host;
    private final Waits base;
    private final Patience patience;
    private final LongConsumer onStall;
    private long lastStallMs = Long.MIN_VALUE / 2;

    /** Creates the clock. {@code onStall} gets the length of each stall of this node, before any action runs. */
    DetectorClock(Host host, Waits base, Patience patience, LongConsumer onStall) {
        this.host = host;
        this.base = base;
        this.patience = patience;
        this.onStall = onStall;
    }

    /** Runs the action later, and gives it the timer's lateness in ms. */
    Host.Cancellable after(long delayMs, LongConsumer action) {
        long dueMs = host.nowMs() + delayMs;
        return host.schedule(delayMs, () -> {
            long lateMs = Math.max(host.nowMs() - dueMs, host.lastTimerLatenessMs());
            patience.onTimerLate(lateMs, delayMs == 0 ? lateMs : lateMs - TICK_MS);
            if (lateMs > base.stallMs() && host.nowMs() - lastStallMs > base.stallMs()) {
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
}
