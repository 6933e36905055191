package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Records a frame whenever a lesson's diagram changes. It outlives the lesson's clusters. */
final class DiagramRecorder {
    /** Nobody watches more frames than this in one lesson; at the usual pace they take over ten minutes. */
    private static final int FRAMES_MAX = 500;

    private final TokenCounts tokenCounts = new TokenCounts();
    private List<Diagram> frames = List.of();
    private DiagramSource source = () -> Diagram.NONE;
    private volatile OptionalLong joinWantedSinceMs = OptionalLong.empty();

    void show(DiagramSource next) {
        source = next;
        joinWantedSinceMs = OptionalLong.empty();
        record();
    }

    void hide() {
        show(() -> Diagram.NONE);
    }

    /** Removes the diagram, because the ring itself plays the story of a join. */
    void showNextJoin(long wallClockMs) {
        hide();
        joinWantedSinceMs = OptionalLong.of(wallClockMs);
    }

    /** Any thread may call this. */
    OptionalLong joinWantedSinceMs() {
        return joinWantedSinceMs;
    }

    TokenCounts tokenCounts() {
        return tokenCounts;
    }

    void onDatagram(Wiretap.Datagram datagram) {
        source.onDatagram(datagram);
    }

    /** Records the current frame if it differs from the last, and returns whether it did. */
    boolean record() {
        Diagram frame = source.draw();
        Diagram last = frames.isEmpty() ? Diagram.NONE : frames.get(frames.size() - 1);
        if (frame.equals(last) || frames.size() >= FRAMES_MAX) {
            return false;
        }
        List<Diagram> longer = new ArrayList<>(frames);
        longer.add(frame);
        frames = List.copyOf(longer);
        return true;
    }

    List<Diagram> frames() {
        return frames;
    }
}
