package org.gavel.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javafx.scene.image.Image;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.launch.DesktopOptions;
import org.gavel.desktop.launch.Start;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.desktop.shell.MainWindow;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Checks that {@code --replay FILE --snapshot FILE.png} terminates for any recording. */
@Tag("release")
class RecordedPictureTest {
    private static final long TIMEOUT_S = 60;

    @TempDir
    Path folder;

    private Start start(Path recording, String... more) {
        List<String> arguments =
                new ArrayList<>(List.of("--replay", recording.toString(), "--snapshot", "x.png", "--size", "1000x700"));
        arguments.addAll(List.of(more));
        DesktopOptions options = new DesktopOptions();
        new CommandLine(options).parseArgs(arguments.toArray(String[]::new));
        return new Start(
                options,
                Map.of("XDG_CONFIG_HOME", folder.toString(), "XDG_STATE_HOME", folder.toString()),
                Computer.Platform.LINUX);
    }

    /**
     * Records a ring of three nodes that report every second.
     *
     * @param end what happens at the end
     */
    private Path recorded(int seconds, boolean events, String end) throws IOException {
        FakeFeed feed = FakeFeed.ringOf(3);
        Recorder recorder = new Recorder();
        ClusterModel model = new ClusterModel();
        for (int second = 0; second <= seconds; second++) {
            if (second > 0) {
                feed.pass(1_000);
            }
            for (int i = 0; i < 3; i++) {
                feed.say(Statuses.member(i, 3));
            }
            if (events) {
                feed.happen(TraceEvent.of(
                        feed.nowMs(), new Uid(1), "election", "started", 1, Uid.NOBODY, "election " + second));
            }
            if (second == seconds && end.equals("a node is lost")) {
                feed.lose(Statuses.member(2, 3), DownCause.CRASHED);
            }
            if (second == seconds && end.equals("nobody is heard")) {
                feed.pass(60_000);
                feed.happen(TraceEvent.of(feed.nowMs(), new Uid(1), "link", "dropped", 1, Uid.NOBODY, "the last word"));
            }
            FeedFrame frame = feed.take();
            recorder.record(new Tick(model.absorb(frame), frame.events(), List.of(), frame.reset()));
        }
        Path file = folder.resolve("recording.jsonl");
        recorder.write(file, "test");
        return file;
    }

    private Image draw(Start start, ClusterFeed feed) throws Exception {
        TestWindow.open(FakeFeed.ringOf(1)).close();
        CompletableFuture<SaveDialog.Writing> picture = new CompletableFuture<>();
        MainWindow window = TestWindow.call(() -> start.draw(feed, picture));
        try {
            Path file = folder.resolve("x.png");
            picture.get(TIMEOUT_S, TimeUnit.SECONDS).to(file);
            return new Image(file.toUri().toString());
        } finally {
            TestWindow.run(() -> {
                window.window().hide();
                window.close();
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "9, true, all is well, 0:04.5, 4500",
        "0, false, all is well, 0, 0",
        "2, false, a node is lost, , 2000",
        "2, true, nobody is heard, , 62000"
    })
    void shouldDrawAnyRecordingAtItsEndOrWhereItIsAskedTo(
            int seconds, boolean events, String end, String at, long placeMs) throws Exception {
        Start start =
                at == null ? start(recorded(seconds, events, end)) : start(recorded(seconds, events, end), "--at", at);
        ClusterFeed feed = start.feed();
        assertThat(draw(start, feed).getWidth()).isEqualTo(1_000);
        ReplayControls replay = ReplayControls.of(feed).orElseThrow();
        assertThat(replay.positionMs() - replay.beginMs()).isEqualTo(placeMs);
    }

    @Test
    void shouldSayThatAMomentIsBeyondTheEnd() throws IOException {
        Start start = start(recorded(9, true, "all is well"), "--at", "1m");
        assertThatThrownBy(start::feed)
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("--at 1:00 is beyond the end of")
                .hasMessageEndingWith("which is 0:09 long");
    }
}
