package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Tests presentation mode with the keys that a presenter's remote sends. */
@Tag("release")
class PresentationTest {
    private static final int NODES = 7;
    private final FxRobot robot = new FxRobot();

    private static boolean isSeen(TestWindow window, String id) {
        return TestWindow.call(() -> {
            Node node = window.window().scene().lookup("#" + id);
            for (Node at = node; at != null; at = at.getParent()) {
                if (!at.isVisible() || at.getOpacity() == 0) {
                    return false;
                }
            }
            return node != null;
        });
    }

    private void press(TestWindow window, KeyCode... keys) {
        robot.push(keys);
        TestWindow.run(() -> {
            window.window().scene().getRoot().applyCss();
            window.window().scene().getRoot().layout();
        });
    }

    private static Bounds bounds(TestWindow window, Node node) {
        return TestWindow.call(() -> node.localToScene(node.getLayoutBounds()));
    }

    @Test
    void shouldEnterAndLeaveFullScreenWithALargerRing() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(NODES))) {
            TestWindow.await(
                    "a ring", () -> window.window().view().get().nodes().size() == NODES);
            Node ring = window.find(Ids.Cluster.RING, Node.class);
            double before = bounds(window, ring).getHeight();
            press(window, KeyCode.F11);
            for (int i = 0; i < 10; i++) {
                press(window, KeyCode.CONTROL, KeyCode.PLUS);
            }
            assertThat(window.window().preferences().get().fontPx()).isEqualTo(40);
            assertThat(List.of(Ids.RAIL, Ids.TOP_BAR, ClusterIds.SIDE)).noneMatch(part -> isSeen(window, part));
            assertThat(bounds(window, ring).getHeight()).isGreaterThan(1.5 * before);
            for (int i = 0; i < NODES; i++) {
                Label name = (Label) window.find(Ids.Cluster.node(Statuses.uid(i)), Node.class)
                        .lookup(".name");
                assertThat(((Text) name.lookup(".text")).getText())
                        .as("nothing is cut off")
                        .isEqualTo(name.getText());
                assertThat(bounds(window, ring).contains(bounds(window, name)))
                        .as(name.getText() + " is in the picture")
                        .isTrue();
            }
            press(window, KeyCode.ESCAPE);
            TestWindow.await("as before", () -> !window.stage().isFullScreen());
            assertThat(List.of(Ids.RAIL, Ids.TOP_BAR, ClusterIds.SIDE)).allMatch(part -> isSeen(window, part));
        }
    }

    @Test
    void shouldEnlargeTheRingsLabelsMoreThanTheOtherText() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(NODES), TestWindow.preferences(), 1_366, 768)) {
            TestWindow.await(
                    "a ring", () -> window.window().view().get().nodes().size() == NODES);
            Label name = (Label)
                    window.find(Ids.Cluster.node(Statuses.uid(0)), Node.class).lookup(".name");
            press(window, KeyCode.CONTROL, KeyCode.DIGIT0);
            double namePx = name.getFont().getSize();
            Label other = (Label) window.window().scene().lookup(".vote-count .label");
            double otherPx = other.getFont().getSize();

            press(window, KeyCode.F11);

            TestWindow.await("the other text has grown", () -> other.getFont().getSize() > otherPx);
            TestWindow.await(
                    "the names have grown most",
                    () -> name.getFont().getSize() / namePx > other.getFont().getSize() / otherPx);
        }
    }

    @Test
    void shouldEnlargeTheNodesAndTheirNamesWithTheFontSize() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(NODES), TestWindow.preferences(), 1_440, 900)) {
            TestWindow.await(
                    "a ring", () -> window.window().view().get().nodes().size() == NODES);
            Node ring = window.find(Ids.Cluster.RING, Node.class);
            Node name =
                    window.find(Ids.Cluster.node(Statuses.uid(0)), Node.class).lookup(".name");
            press(window, KeyCode.CONTROL, KeyCode.DIGIT0);
            double height = bounds(window, ring).getHeight();
            double letters = bounds(window, name).getHeight();
            Node core =
                    window.find(Ids.Cluster.node(Statuses.uid(0)), Node.class).lookup(".core");
            double figure = bounds(window, core).getHeight();
            for (int i = 0; i < 10; i++) {
                press(window, KeyCode.CONTROL, KeyCode.PLUS);
            }
            assertThat(bounds(window, ring).getHeight()).isGreaterThan(0.9 * height);
            assertThat(bounds(window, core).getHeight()).isGreaterThan(figure);
            assertThat(bounds(window, name).getHeight()).isGreaterThan(1.5 * letters);
        }
    }

    @Test
    void shouldFollowARemoteButLeaveLettersToTextFields() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(NODES))) {
            press(window, KeyCode.PAGE_DOWN);
            assertThat(window.window().front().id())
                    .as("outside a presentation the key has its usual meaning")
                    .isEqualTo(ScreenId.CLUSTER);
            press(window, KeyCode.F5);
            press(window, KeyCode.B);
            assertThat(isSeen(window, Ids.Cluster.RING)).isFalse();
            press(window, KeyCode.K);
            press(window, KeyCode.PERIOD);
            assertThat(isSeen(window, Ids.Cluster.RING)).isTrue();
            press(window, KeyCode.PAGE_DOWN);
            assertThat(window.window().front().id()).isEqualTo(ScreenId.AUCTIONS);
            TestWindow.run(() -> window.window().open(ScreenId.PREFERENCES));
            TextField name = window.find(Ids.Preferences.NAME, TextField.class);
            TestWindow.run(name::requestFocus);
            press(window, KeyCode.B);
            assertThat(name.getText()).containsIgnoringCase("b");
            assertThat(isSeen(window, Ids.Preferences.NAME)).isTrue();
            TestWindow.run(() -> window.window().open(ScreenId.CLUSTER));
            press(window, KeyCode.F11);
            assertThat(window.stage().isFullScreen()).isFalse();
        }
    }

    @Test
    void shouldPauseAndStepASimulation() {
        SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 11, 3, new Uid(7), "mika");
        try (TestWindow window = TestWindow.open(feed)) {
            press(window, KeyCode.F5);
            press(window, KeyCode.F5);
            TestWindow.await("playback is paused", () -> feed.dials().paused());
            press(window, KeyCode.F5);
            TestWindow.await("playback resumes", () -> !feed.dials().paused());
            press(window, KeyCode.PAGE_DOWN);
            TestWindow.await(
                    "playback pauses after one step", () -> feed.dials().paused());
        }
    }
}
