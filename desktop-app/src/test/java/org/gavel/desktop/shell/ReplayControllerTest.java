package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.SampleElection;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Tests going from an election's summary to its replay and back, in the one player. */
@Tag("ci")
class ReplayControllerTest {
    private static final String STEPS = "election-steps";

    private final FxRobot robot = new FxRobot();

    private static String mode(TestWindow window) {
        return ((Label) window.window().scene().lookup("#" + Ids.MODE_CHIP)).getText();
    }

    private static boolean shows(TestWindow window, String id) {
        Node node = window.window().scene().lookup("#" + id);
        return node != null && Visibility.isVisible(node);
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
            feed.pass(4_000);
            feed.happen(SampleElection.afterTheFirst(feed.nowMs() - 300, 5, 2));
            TestWindow.await(
                    "its summary",
                    () -> window.window().view().get().elections().latest().isPresent() || pass(feed));
            TestWindow.run(() -> window.find("election-skip", Button.class).fire());

            TestWindow.run(() -> window.find("election-replay", Button.class).fire());
            TestWindow.await("its steps", () -> shows(window, STEPS));
            assertThat(TestWindow.call(() -> mode(window))).isEqualTo("Live");
            assertThat(TestWindow.call(() -> shows(window, Ids.REPLAY_BAR)))
                    .as("a second pause button and speed menu")
                    .isFalse();

            robot.push(KeyCode.ESCAPE);
            TestWindow.await("its result", () -> !shows(window, STEPS) && shows(window, "election-result"));
            IntStream.range(0, 300).forEach(i -> pass(feed));
            TestWindow.run(() -> window.window().open(ScreenId.TIMELINE));
            TestWindow.run(() -> window.find(Ids.Timeline.LOG, Node.class).requestFocus());
            robot.push(KeyCode.E);
            TestWindow.await(
                    "the last election, with its age",
                    () -> shows(window, STEPS)
                            && window.find(Ids.Cluster.REPLAY_MARK, Label.class)
                                    .getText()
                                    .matches(".*, 1:\\d\\d min ago"));

            TestWindow.run(() -> window.window().open(ScreenId.TIMELINE));
            assertThat(TestWindow.call(
                            () -> ((TextField) window.window().scene().lookup("#" + Ids.Timeline.FILTER)).getText()))
                    .isEqualTo("amber");
        }
    }

    @Tag("release")
    @Test
    void shouldKeepTheRecordingAndTheElectionsEventsAfterAStepBack() {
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

            assertThat(TestWindow.call(() -> app.front().id())).isEqualTo(ScreenId.TIMELINE);
            assertThat(TestWindow.call(app.past().recorder()::events)).isEqualTo(heard);
        }
    }
}
