package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Steps through a manager's election in the window, with the mouse and the keyboard. */
@Tag("release")
class SteppedElectionTest {
    private final FxRobot robot = new FxRobot();

    private static boolean isShown(TestWindow window, String id) {
        Node node = window.window().scene().lookup("#" + id);
        return node != null && node.isVisible();
    }

    private static String text(TestWindow window, String id) {
        return ((Labeled) window.window().scene().lookup("#" + id)).getText();
    }

    private static ClusterView live(TestWindow window) {
        return window.window().view().get();
    }

    private static List<String> crowned(TestWindow window) {
        return TestWindow.call(() -> window.window().scene().getRoot().lookupAll(".node-figure.manager").stream()
                .map(figure -> figure.getAccessibleText().split(",")[0])
                .toList());
    }

    private String press(TestWindow window, KeyCode key) {
        String before = TestWindow.call(() -> text(window, "election-caption"));
        robot.push(key);
        TestWindow.await("another step", () -> !text(window, "election-caption").equals(before));
        return TestWindow.call(() -> text(window, "election-caption"));
    }

    @Test
    void shouldKeepTheGuideInFrontOfAHandoverInAStartingCluster() {
        SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 7, 3, new Uid(7), "mika");
        try (TestWindow window = TestWindow.open(feed)) {
            feed.speed(SimulatedFeed.SPEED_MAX);
            TestWindow.await(
                    "there is a manager",
                    () -> live(window).elections().latest().isPresent());
            Uid highest = new Uid(-2);
            feed.stage(world -> world.startNode(highest));
            TestWindow.await("the highest ID has taken over", () -> live(window).elections().latest().stream()
                    .anyMatch(election -> election.account().leader().equals(highest)));
            assertThat(TestWindow.call(
                            () -> isShown(window, "election-steps") || isShown(window, "election-result-headline")))
                    .isFalse();
        }
    }

    @Test
    void shouldCrownTheWinnerOnlyInTheLastStep() {
        SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 7, 3, new Uid(7), "mika");
        try (TestWindow window = TestWindow.open(feed)) {
            feed.speed(SimulatedFeed.SPEED_MAX);
            TestWindow.await(
                    "three nodes agree",
                    () -> live(window).alive() == 3
                            && live(window).leaders().agreed()
                            && live(window).elections().latest().isPresent());
            assertThat(TestWindow.call(() -> isShown(window, "election-steps")))
                    .as("the first election is not played")
                    .isFalse();
            feed.stage(world -> world.manager().kill());
            TestWindow.await("the step bar", () -> isShown(window, "election-steps"));
            robot.push(KeyCode.P);
            TestWindow.await(
                    "the real election is over",
                    () -> window.window().view().get().elections().all().size() == 2);
            feed.paused(true);
            robot.clickOn(TestWindow.call(() -> window.window().scene().lookup("#election-steps .stage")));
            TestWindow.await(
                    "the first step", () -> text(window, "election-caption").startsWith("cedar, the manager"));
            assertThat(TestWindow.call(() -> text(window, "election-timing"))).startsWith("Slowed down");
            assertThat(TestWindow.call(() -> isShown(window, "election-tokens")))
                    .isTrue();

            List<String> captions = new ArrayList<>();
            while (!captions.contains("birch is the new manager")) {
                assertThat(crowned(window)).doesNotContain("birch");
                assertThat(TestWindow.call(() -> text(window, Ids.LEADER_BADGE)))
                        .as("the header shows the present")
                        .isEqualTo("Manager: birch");
                captions.add(press(window, KeyCode.PERIOD));
            }
            assertThat(captions).containsSubsequence("birch asks for promises", "amber promises to follow birch");
            assertThat(crowned(window)).containsExactly("birch");
            assertThat(press(window, KeyCode.COMMA)).isEqualTo("amber promises to follow birch");

            robot.clickOn("#election-skip");
            TestWindow.await("the result", () -> isShown(window, "election-result"));
            assertThat(TestWindow.call(() -> text(window, "election-result-headline")))
                    .endsWith("birch took over as manager.");
            robot.clickOn("#election-replay");
            TestWindow.await("the same steps in the replay", () -> isShown(window, "election-steps"));
            robot.push(KeyCode.ESCAPE);
            TestWindow.await("the result again", () -> isShown(window, "election-result"));
            robot.clickOn("#election-close");
            TestWindow.await("the result is closed", () -> !isShown(window, "election-result"));
        }
    }
}
