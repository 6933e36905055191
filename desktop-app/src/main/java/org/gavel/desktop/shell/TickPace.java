package org.gavel.desktop.shell;

/** Chooses the time between two ticks. Each costs a frame, so a window in which nothing happens gets fewer. */
final class TickPace {
    /** Heartbeats still travel visibly at this pace, and the first event is not noticeably late. */
    static final long CALM_MS = 100;

    /** The models keep up while all windows are minimised, and JavaFX draws nothing then. */
    static final long HIDDEN_MS = 500;

    static final long CALM_AFTER_MS = 5_000;

    private long quietMs;

    /** Notes a key, a movement of the mouse or an event of the cluster. */
    void onActivity() {
        quietMs = 0;
    }

    /** Returns the pause after this tick. */
    long nextMs(boolean hidden) {
        if (quietMs >= CALM_AFTER_MS) {
            return hidden ? HIDDEN_MS : CALM_MS;
        }
        quietMs += Pump.PERIOD_MS;
        return Pump.PERIOD_MS;
    }
}
