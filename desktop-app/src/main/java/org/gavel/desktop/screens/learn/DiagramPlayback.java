package org.gavel.desktop.screens.learn;

import java.util.List;
import org.gavel.desktop.screens.learn.lesson.Diagram;

/** Plays the frames of a lesson's diagram at reading pace, and lets the student pause and step. It knows no control. */
final class DiagramPlayback {
    private static final long FRAME_MS = 500;
    /** A frame with a new caption stays longer by this much for each of its characters. */
    private static final long CHARACTER_MS = 28;

    private List<Diagram> frames = List.of();
    private int index = -1;
    /** The number of frames that the student has had time to read. */
    private int seen;

    /** The number of frames that had been recorded when an election last covered the diagram. */
    private int overtaken;

    private long nowMs;
    private long readAtMs;
    private boolean playing = true;

    /**
     * Advances the playback.
     *
     * @param recorded all frames so far
     * @param covered whether something else is being shown in the diagram's place
     */
    void update(List<Diagram> recorded, long timeMs, boolean covered) {
        frames = recorded;
        nowMs = timeMs;
        overtaken = covered ? frames.size() : overtaken;
        if (covered || nowMs < readAtMs) {
            return;
        }
        seen = Math.max(seen, index + 1);
        if (playing && canStepForward()) {
            moveTo(index + 1);
        }
    }

    private void moveTo(int target) {
        String before = current().caption();
        index = target;
        seen = Math.max(seen, index);
        String caption = current().caption();
        readAtMs = nowMs + FRAME_MS + (caption.equals(before) ? 0 : CHARACTER_MS * caption.length());
    }

    Diagram current() {
        return index < 0 ? Diagram.NONE : frames.get(index);
    }

    int seen() {
        return seen;
    }

    /** Returns whether there are frames that the student has not yet had time to read. */
    boolean isBehind() {
        return seen < frames.size();
    }

    /** Returns whether the ring already shows a later moment than the current frame. */
    boolean isInThePast() {
        return index + 1 < Math.max(seen, overtaken);
    }

    boolean isPlaying() {
        return playing && (isBehind() || canStepForward());
    }

    boolean canStepForward() {
        return index + 1 < frames.size();
    }

    boolean canStepBack() {
        return index > 0 && !frames.get(index - 1).equals(Diagram.NONE);
    }

    void stepForward() {
        if (canStepForward()) {
            playing = false;
            moveTo(index + 1);
        }
    }

    void stepBack() {
        if (canStepBack()) {
            playing = false;
            moveTo(index - 1);
        }
    }

    /** Pauses or plays. After the last frame, it plays the diagram again from its first. */
    void toggle() {
        boolean play = !isPlaying();
        if (play && !canStepForward() && !isBehind()) {
            while (canStepBack()) {
                stepBack();
            }
        }
        playing = play;
    }

    /** Returns to the newest frame that was read, and plays on from there. */
    void resume() {
        index = Math.max(index, seen - 1);
        playing = true;
    }
}
