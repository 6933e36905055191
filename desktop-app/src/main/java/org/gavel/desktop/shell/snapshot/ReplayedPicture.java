package org.gavel.desktop.shell.snapshot;

import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.desktop.ui.ScreenId;

/**
 * Advances a recording to the moment of a snapshot, as if a user had been watching for a while, and reports when it can
 * be drawn. It counts ticks, because the clock of a paused recording does not advance. It does not use JavaFX.
 */
public final class ReplayedPicture {
    /** Charts show the last minute. */
    private static final long CHARTS_LEAD_IN_MS = 60_000;

    private static final long LEAD_IN_MS = 8_000;
    private static final long STEP_MS = 1_000;
    /** Tokens sent this long before the snapshot may still be animating, so this period is played in small steps. */
    private static final long IN_FLIGHT_MS = 5_000;

    private static final long SMALL_STEP_MS = 250;
    /** The Timeline lays out new events only every few ticks. */
    private static final int SETTLE_TICKS = 10;

    private final ReplayControls recording;
    private final long atMs;
    private int settledTicks;

    /**
     * Pauses the recording shortly before the snapshot.
     *
     * @param atMs the time of the snapshot on the recording's clock
     * @param screen the screen to draw
     */
    public ReplayedPicture(ReplayControls recording, long atMs, ScreenId screen) {
        this.recording = recording;
        this.atMs = atMs;
        recording.play(false);
        recording.seek(atMs - (screen == ScreenId.CHARTS ? CHARTS_LEAD_IN_MS : LEAD_IN_MS));
    }

    /** Advances the recording and returns whether the snapshot can be drawn. Call it once after each tick. */
    public boolean isReady() {
        long leftMs = atMs - recording.positionMs();
        if (leftMs <= 0) {
            return ++settledTicks >= SETTLE_TICKS;
        }
        recording.seek(Math.min(atMs, recording.positionMs() + (leftMs > IN_FLIGHT_MS ? STEP_MS : SMALL_STEP_MS)));
        return false;
    }
}
