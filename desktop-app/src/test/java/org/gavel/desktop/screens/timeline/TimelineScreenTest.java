package org.gavel.desktop.screens.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Tests that the diagram, the log and the controls work together in a window. */
@Tag("ci")
class TimelineScreenTest {
    private final FxRobot robot = new FxRobot();
    private final FakeFeed feed = FakeFeed.ringOf(3);
    private final TestWindow window = TestWindow.open(feed);
    private final Uid first = Statuses.uid(0);
    private final Uid second = Statuses.uid(1);

    @AfterEach
    void close() {
        window.close();
    }

    private static TraceEvent event(Uid node, String kind, Uid peer, long message) {
        return TraceEvent.ofMessage(1_000, node, "election", kind, 1, node, kind, peer, message, "");
    }

    private SpaceTimePane open() {
        TestWindow.run(() -> window.window().open(ScreenId.TIMELINE));
        return window.find(Ids.Timeline.DIAGRAM, SpaceTimePane.class);
    }

    private ListView<?> log() {
        return window.find(Ids.Timeline.LOG, ListView.class);
    }

    private int lines() {
        return log().getItems().size();
    }

    @Test
    void shouldLightUpWhatHappenedBeforeTheSelectedEventAndFilterByWords() {
        SpaceTimePane diagram = open();
        assertThat(TestWindow.call(() -> window.window().scene().getFocusOwner()))
                .isSameAs(diagram);
        feed.happen(
                event(first, "started", Uid.NOBODY, 0),
                event(first, "token-sent", second, 3),
                event(first, "later", Uid.NOBODY, 0),
                event(second, "token-passed", first, 3));
        TestWindow.await("four lines", () -> lines() == 4);

        TestWindow.run(() -> log().getSelectionModel().select(3));
        assertThat(TestWindow.call(diagram::lit)).containsExactlyInAnyOrder(1L, 2L, 4L);
        robot.push(KeyCode.LEFT);
        TestWindow.await(
                "the log follows the diagram", () -> log().getSelectionModel().getSelectedIndex() == 1);
        assertThat(window.find("timeline-follow", ToggleButton.class).isSelected())
                .isFalse();

        robot.clickOn("#event-log-shown");
        TestWindow.await("the log is collapsed", () -> !log().isVisible());
        robot.press(KeyCode.CONTROL, KeyCode.F)
                .release(KeyCode.F, KeyCode.CONTROL)
                .write("token");
        TestWindow.await("two lines match", () -> lines() == 2 && log().isVisible());
    }

    /** Each bid of a terminal is sent by a client of its own. */
    @Test
    void shouldDrawOneLanePerBidderAndFilterByTopic() {
        SpaceTimePane diagram = open();
        feed.happen(
                TraceEvent.ofMessage(
                                1_000,
                                first,
                                "replication",
                                "submit-received",
                                2,
                                first,
                                "entry 5",
                                new Uid(71),
                                1,
                                "tove")
                        .about(5),
                TraceEvent.ofMessage(
                                1_001,
                                first,
                                "replication",
                                "submit-received",
                                2,
                                first,
                                "entry 6",
                                new Uid(72),
                                1,
                                "tove")
                        .about(6),
                event(first, "token-sent", second, 3),
                event(second, "token-passed", first, 3));
        TestWindow.await("three messages", () -> diagram.diagram().arrows().size() == 3);
        assertThat(diagram.getAccessibleText()).contains("3 nodes").endsWith("reported by auctioneers: tove");
        robot.clickOn("#topic-elections");
        TestWindow.await("the token alone", () -> diagram.diagram().arrows().size() == 1);
        robot.clickOn("#topic-bids");
        TestWindow.await("the bids alone", () -> diagram.diagram().arrows().size() == 2);
    }

    @Test
    void shouldKeepTheControlsWithinTheWindowWithLargeLettersAndALongName() {
        String name = "a-node-whose-name-has-sixty-letters-because-somebody-wants-it";
        feed.say(Statuses.named(Statuses.member(0, 3), name));
        SpaceTimePane diagram = open();
        TestWindow.run(
                () -> window.window().preferences().set(TestWindow.preferences().withFontPx(18)));
        feed.happen(event(first, "token-sent", second, 3));
        TestWindow.await("the whole name in a tooltip", () -> log().lookupAll(".list-cell").stream()
                .map(cell -> ((ListCell<?>) cell).getTooltip())
                .anyMatch(tip -> tip != null && tip.getText().contains(name)));
        TestWindow.run(() -> {
            window.window().scene().getRoot().applyCss();
            window.window().scene().getRoot().layout();
            assertThat(diagram.lookupAll(".lane-header"))
                    .hasSize(3)
                    .allMatch(header ->
                            header.getBoundsInParent().getMaxX() <= SpaceTimePane.HEADERS_WIDTH * diagram.unit() + 1);
            for (String id : List.of(Ids.Timeline.OPEN_RECORDING, Ids.Timeline.FILTER)) {
                Node control = window.window().scene().lookup("#" + id);
                assertThat(control.localToScene(control.getLayoutBounds()).getMaxX())
                        .isLessThan(window.window().scene().getWidth());
            }
        });
    }

    @Test
    void shouldShowNoNewEventsWhilePaused() {
        open();
        feed.happen(event(first, "started", Uid.NOBODY, 0));
        TestWindow.await("one line", () -> lines() == 1);
        robot.clickOn("#" + Ids.Timeline.HOLD);
        feed.happen(event(second, "started", Uid.NOBODY, 0));
        TestWindow.await(
                "the event has arrived",
                () -> window.window().view().get().lastEvent().node().equals(second));
        robot.clickOn("#" + Ids.Timeline.ROUTINE);
        assertThat(TestWindow.call(this::lines)).isEqualTo(1);
        robot.clickOn("#" + Ids.Timeline.HOLD);
        TestWindow.await("both lines", () -> lines() == 2);
    }
}
