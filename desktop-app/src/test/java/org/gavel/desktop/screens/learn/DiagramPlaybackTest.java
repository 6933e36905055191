package org.gavel.desktop.screens.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.desktop.screens.learn.lesson.Diagram;
import org.junit.jupiter.api.Test;

class DiagramPlaybackTest {
    private static final long LONG_MS = 10_000;
    private static final List<Diagram> FRAMES = List.of(frame("sent"), frame("lost"), frame("repaired"));

    private final DiagramPlayback playback = new DiagramPlayback();
    private long nowMs;

    private static Diagram frame(String caption) {
        return new Diagram("Test", caption, List.of(), List.of(), List.of());
    }

    private String after(long ms) {
        nowMs += ms;
        playback.update(FRAMES, nowMs, false);
        return playback.current().caption();
    }

    @Test
    void shouldLeaveTimeToReadEveryFrameIncludingTheLast() {
        assertThat(List.of(after(0), after(100), after(LONG_MS), after(LONG_MS)))
                .containsExactly("sent", "sent", "lost", "repaired");
        assertThat(playback.isBehind()).isTrue();
        after(LONG_MS);
        assertThat(playback.isBehind()).isFalse();
    }

    @Test
    void shouldWaitWhileAnElectionCoversTheDiagram() {
        after(0);
        playback.update(FRAMES, LONG_MS, true);
        assertThat(playback.current().caption()).isEqualTo("sent");
        assertThat(playback.isInThePast()).isTrue();
    }

    @Test
    void shouldPauseWhenSteppedAndReplayAfterTheEnd() {
        after(0);
        playback.stepForward();
        assertThat(after(LONG_MS)).isEqualTo("lost");
        playback.stepForward();
        after(LONG_MS);
        playback.toggle();
        assertThat(List.of(after(0), after(LONG_MS))).containsExactly("sent", "lost");
        assertThat(playback.isBehind())
                .as("a replay does not hide the answer again")
                .isFalse();
    }
}
