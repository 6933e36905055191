package org.gavel.desktop.ui;

import java.util.function.DoubleConsumer;
import javafx.animation.AnimationTimer;
import org.gavel.desktop.feed.AppClock;

/** A short animation whose progress follows the app's clock. JavaFX's own transitions follow the system's. */
public final class Motion {
    private final AppClock clock;
    private final long durationMs;
    private final DoubleConsumer pose;
    private final AnimationTimer frames = new AnimationTimer() {
        @Override
        public void handle(long pulseNs) {
            move();
        }
    };

    private long startMs;

    /** @param pose draws the state at a share of the duration, from 0 to 1 */
    public Motion(AppClock clock, long durationMs, DoubleConsumer pose) {
        this.clock = clock;
        this.durationMs = durationMs;
        this.pose = pose;
    }

    /** Plays the animation from its beginning. */
    public void play() {
        startMs = clock.elapsedMs();
        pose.accept(0);
        frames.start();
    }

    /** Jumps to the final state. */
    public void finish() {
        frames.stop();
        pose.accept(1);
    }

    private void move() {
        long passedMs = clock.elapsedMs() - startMs;
        if (passedMs >= durationMs) {
            finish();
        } else {
            pose.accept((double) passedMs / durationMs);
        }
    }
}
