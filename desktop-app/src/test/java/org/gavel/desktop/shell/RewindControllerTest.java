package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.SampleElection;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Tests going from an election's summary to its replay and back. */
@Tag("ci")
class RewindControllerTest {
    private final FxRobot robot = new FxRobot();

    private static String mode(TestWindow window) {
        return ((Label) window.window().scene().lookup("#" + Ids.MODE_CHIP)).getText();
    }

    private static Optional<Uid> latestLeader(TestWindow window) {
        return window.window().view().get().elections().latest().map(election -> election.account()
                .leader());
    }

    private static boolean pass(FakeFeed feed) {
        feed.pass(200);
        IntStream.range(1, 5).forEach(i -> feed.say(Statuses.member(i, 5)));
        return false;
    }

    @Test
    void shouldReplayAnElectionAndReturnToTheUnchangedLiveScreens() {
        FakeFeed feed = FakeFeed.ringOf(5);
        try (TestWindow window = TestWindow.open(feed)) {
            TestWindow.await(
                    "the ring", () -> window.window().view().get().nodes().size() == 5);
            TestWindow.run(() -> window.window().open(ScreenId.TIMELINE));
            window.find(Ids.Timeline.FILTER, TextField.class);
            TestWindow.run(
                    () -> ((TextField) window.window().scene().lookup("#" + Ids.Timeline.FILTER)).setText("amber"));
            TestWindow.run(() -> window.window().open(ScreenId.CLUSTER));
            long beginMs = feed.nowMs();
            feed.pass(4_000);
            feed.happen(SampleElection.afterTheFirst(feed.nowMs() - 300, 5, 2));
            TestWindow.await(
                    "its summary",
                    () -> window.window().view().get().elections().latest().isPresent() || pass(feed));
            TestWindow.run(() -> window.find("election-skip", Button.class).fire());

            TestWindow.run(() -> window.find("election-replay", Button.class).fire());
            TestWindow.await(
                    "the earlier ring",
                    () -> mode(window).matches("Replay|Paused at .*")
                            && window.window().scene().lookup("#" + Ids.Cluster.node(new Uid(0xF000_0000_0000_0001L)))
                                    != null);
            assertThat(feed.isClosed()).as("the live feed stays open").isFalse();
            TestWindow.await(
                    "it is marked on the bar", () -> window.window().scene().lookup(".election-mark") != null);
            TestWindow.run(() -> {
                Slider place = (Slider) window.window().scene().lookup("#" + Ids.REPLAY_SCRUB);
                place.setValue(place.getMax());
                Node mark = window.window().scene().lookup(".election-mark");
                assertThat(mark.getAccessibleText()).startsWith("Election, ").contains("birch crashed");
                mark.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
            });
            TestWindow.await("the mark seeks to before the election", () -> {
                Slider place = (Slider) window.window().scene().lookup("#" + Ids.REPLAY_SCRUB);
                return place.getValue() < place.getMax();
            });
            assertThat(window.window().view().get().nowMs()).isGreaterThan(beginMs);

            robot.push(KeyCode.ESCAPE);
            TestWindow.await("the live view", () -> mode(window).equals("Live"));
            robot.push(KeyCode.E);
            TestWindow.await("the replay again", () -> mode(window).matches("Replay|Paused at .*"));
            TestWindow.run(() -> window.window().open(ScreenId.TIMELINE));
            TestWindow.run(
                    () -> window.window().scene().lookup("#" + Ids.Timeline.LOG).requestFocus());
            robot.push(KeyCode.ESCAPE);
            TestWindow.await(
                    "the live view, from a focused list", () -> mode(window).equals("Live"));
            robot.push(KeyCode.E);
            TestWindow.await("the last election, by its key", () -> mode(window).matches("Replay|Paused at .*"));
            TestWindow.run(() -> window.window().open(ScreenId.AUCTIONS));
            assertThat(TestWindow.call(() -> mode(window)))
                    .as("bidding uses the live view")
                    .isEqualTo("Live");
            TestWindow.run(() -> window.window().open(ScreenId.TIMELINE));
            assertThat(TestWindow.call(
                            () -> ((TextField) window.window().scene().lookup("#" + Ids.Timeline.FILTER)).getText()))
                    .isEqualTo("amber");
        }
    }

    @Test
    void shouldPauseASimulationDuringAReplay() {
        SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 7, 3, new Uid(7), "mika");
        try (TestWindow window = TestWindow.open(feed)) {
            feed.speed(SimulatedFeed.SPEED_MAX);
            TestWindow.await("the first election", () -> latestLeader(window).isPresent());
            // The first election may end before the window starts to record, so the test replays a later one.
            Uid first = TestWindow.call(() -> latestLeader(window)).orElseThrow();
            feed.nodes().kill(first).join();
            TestWindow.await("the next election", () -> !latestLeader(window).equals(Optional.of(first)));
            robot.push(KeyCode.E);
            TestWindow.await("playback is paused", () -> feed.dials().paused());
            ClusterView then = window.window().view().get();
            assertThat(then.elections().latest().orElseThrow().sentence()).contains("crashed");
            TestWindow.run(() -> window.find(Ids.REPLAY_LEAVE, Button.class).fire());
            TestWindow.await("playback resumes", () -> !feed.dials().paused());
        }
    }

    @Test
    void shouldReplayAnElectionAfterAStepBack() {
        SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 7, 3, new Uid(7), "mika");
        try (TestWindow window = TestWindow.open(feed)) {
            MainWindow app = window.window();
            feed.speed(SimulatedFeed.SPEED_MAX);
            TestWindow.await("the first election", () -> latestLeader(window).isPresent());
            TestWindow.pass(500);
            Uid first = TestWindow.call(() -> latestLeader(window)).orElseThrow();
            feed.nodes().kill(first).join();
            TestWindow.await("the next election", () -> !latestLeader(window).equals(Optional.of(first)));
            TestWindow.pass(200);
            feed.paused(true);
            TestWindow.pass(200);
            List<TraceEvent> heard = TestWindow.call(app.past().recorder()::events);

            feed.step();
            TestWindow.pass(200);
            feed.back();
            TestWindow.pass(200);
            TestWindow.run(() -> app.past().election(true));

            assertThat(TestWindow.call(() -> app.shownFeed().mode())).isEqualTo(FeedMode.REPLAY);
            assertThat(TestWindow.call(app.past().recorder()::events)).isEqualTo(heard);
        }
    }
}
