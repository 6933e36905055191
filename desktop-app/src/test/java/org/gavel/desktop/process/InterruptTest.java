package org.gavel.desktop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Path;
import java.util.List;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.OwnProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ends the app from outside while its window is busy. */
@Tag("release")
class InterruptTest {
    @Test
    void shouldPrintNoStackTraceWhenEndedDuringAReplay(@TempDir Path home) throws Exception {
        FeedFrame frame = FakeFeed.ringOf(3).take();
        Recorder recorder = new Recorder();
        recorder.record(new Tick(new ClusterModel().absorb(frame), frame.events(), List.of(), true));
        Path recording = home.resolve("recording.jsonl");
        recorder.write(recording, "test");

        // With a memory limit of its own, the app does not start a second process.
        List<String> command = List.of(
                OwnProcess.java(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-Djavafx.cachedir=" + home,
                "-cp",
                System.getProperty("java.class.path"),
                InterruptedWindow.class.getName(),
                "--replay",
                recording.toString());
        try (VirtualDisplay display = VirtualDisplay.start(home);
                WindowProcess app = WindowProcess.start(display.program(command))) {
            app.awaitExit();
            assumeFalse(app.output().contains("GTK 3 is missing"), "GTK 3 is not installed");
            assertThat(app.output()).contains(InterruptedWindow.RENDERER_GONE).doesNotContain("Exception");
        }
    }
}
