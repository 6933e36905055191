package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionListBuilder.aList;

import java.util.List;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.image.Image;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.SimulationDialog;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.monitor.DownCause;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

@Tag("ci")
class MainWindowTest {
    private final FxRobot robot = new FxRobot();
    private final FakeFeed feed = FakeFeed.ringOf(6);
    private final TestWindow window = TestWindow.open(feed);

    @AfterEach
    void close() {
        window.close();
    }

    private String text(String id) {
        Label label = window.find(id, Label.class);
        return TestWindow.call(label::getText);
    }

    @Test
    void shouldNameTheManagerAndCountTheLivingOnceNodesAreHeard() {
        TestWindow.await("6 of 6 nodes responding", () -> text(Ids.ALIVE_COUNT).equals("6 of 6 nodes responding"));
        assertThat(text(Ids.LEADER_BADGE)).isEqualTo("Manager: birch");
        assertThat(text("leader-agreement")).isEqualTo("(all agree)");
        assertThat(text(Ids.MODE_CHIP)).isEqualTo("Live");
        assertThat(TestWindow.call(window.stage()::getTitle)).isEqualTo(feed.cluster() + " – mika – Gavel");
        assertThat(window.stage().getIcons()).isNotEmpty().noneMatch(Image::isError);
    }

    @Test
    void shouldOpenEveryScreenByItsKeyAndByTheRail() {
        for (ScreenId screen : ScreenId.values()) {
            robot.press(KeyCode.CONTROL, KeyCode.values()[KeyCode.DIGIT1.ordinal() + screen.ordinal()]).release(KeyCode.CONTROL,
                KeyCode.values()[KeyCode.DIGIT1.ordinal() + screen.ordinal()]);
            TestWindow.await(screen + " is in front", () -> window.window().front().id() == screen);
            assertThat(window.find(Ids.rail(screen), ToggleButton.class).isSelected()).isTrue();
            window.find(Ids.screen(screen), javafx.scene.Parent.class);
        }
        robot.clickOn("#" + Ids.rail(ScreenId.CLUSTER));
        TestWindow.await("the cluster is in front", () -> window.window().front().id() == ScreenId.CLUSTER);
    }

    @Tag("release")
    @Test
    void shouldGiveTheKeyboardToTheScreenThatComesToTheFront() {
        TestWindow.await("6 of 6 nodes responding", () -> text(Ids.ALIVE_COUNT).equals("6 of 6 nodes responding"));
        for (ScreenId screen : List.of(ScreenId.AUCTIONS, ScreenId.PREFERENCES, ScreenId.CHARTS, ScreenId.TIMELINE, ScreenId.CLUSTER)) {
            TestWindow.run(() -> window.window().open(screen));
            TestWindow.await(screen + " has the focus", () -> isWithin(window.window().scene().getFocusOwner(), Ids.screen(screen)));
        }
        TestWindow.run(() -> window.window().scene().lookup("#" + Ids.Cluster.node(Statuses.uid(2))).requestFocus());
        TestWindow.run(() -> window.window().open(ScreenId.PREFERENCES));
        TestWindow.run(() -> window.window().open(ScreenId.CLUSTER));
        assertThat(TestWindow.call(() -> window.window().scene().getFocusOwner().getId())).as("where the person was").isEqualTo(Ids.Cluster.node(Statuses.uid(2)));
    }

    private static boolean isWithin(Node node, String id) {
        for (Node at = node; at != null; at = at.getParent()) {
            if (id.equals(at.getId())) {
                return true;
            }
        }
        return false;
    }

    @Tag("release")
    @Test
    void shouldKeepTheLiveClustersWarningsOffALesson() {
        for (int i = 0; i < 6; i++) {
            feed.lose(Statuses.member(i, 6), DownCause.CRASHED);
        }
        Node banners = window.find(Ids.BANNERS, Node.class);
        TestWindow.run(() -> window.window().open(ScreenId.CHARTS));
        TestWindow.await("the warning", () -> TestWindow.call(banners::isVisible));
        TestWindow.run(() -> window.window().open(ScreenId.LEARN));
        TestWindow.await("no warning", () -> !TestWindow.call(banners::isVisible));
    }

    @Tag("release")
    @Test
    void shouldTellTheProtocolsWordsOnRequestAlone() {
        for (int i = 0; i < 4; i++) {
            feed.lose(Statuses.member(i, 6), DownCause.CRASHED);
        }
        for (int i = 4; i < 6; i++) {
            feed.say(Statuses.with(Statuses.member(i, 6), Duty.IDLE, "", List.of(), true));
        }
        feed.market(new Market(aList(List.of(), List.of()).notice("read-only: 2 of 6 members reachable").build(), null, feed.nowMs(), ""));
        TestWindow.await("a bidder's words", () -> robot.lookup("2 of 6 nodes are responding. No auction can be started until more are back.").tryQuery().isPresent());
        TestWindow.await("more is offered", () -> robot.lookup("#" + ClusterIds.NEWS_DETAILS).match(Node::isVisible).tryQuery().isPresent());
        String details = "read-only: 2 of 6 members reachable";
        assertThat(robot.lookup(details).tryQuery()).isEmpty();
        robot.clickOn("#" + ClusterIds.NEWS_DETAILS);
        TestWindow.await("the protocol's", () -> robot.lookup(details).tryQuery().isPresent());
    }

    @Tag("release")
    @Test
    void shouldListTheKeysByF1AndByAQuestionMark() {
        for (boolean byF1 : new boolean[] {true, false}) {
            if (byF1) {
                robot.type(KeyCode.F1);
            } else {
                // The robot's keyboard has no question mark.
                TestWindow.run(() -> Event.fireEvent(window.window().scene().getFocusOwner(),
                    new KeyEvent(KeyEvent.KEY_PRESSED, "?", "?", KeyCode.SLASH, true, false, false, false)));
            }
            TestWindow.await("the sheet", () -> robot.lookup("#" + Ids.HELP_SHEET).tryQuery().isPresent());
            assertThat(robot.lookup("Send the bid; Enter alone does nothing").tryQuery()).isPresent();
            robot.type(KeyCode.ESCAPE);
            TestWindow.await("it is gone", () -> robot.lookup("#" + Ids.HELP_SHEET).tryQuery().isEmpty());
        }
    }

    @Test
    void shouldNameEachClaimWhenNodesDisagreeOnTheirManager() {
        // The Cluster screen would hold the new claim back while it waits for the election's events.
        TestWindow.run(() -> window.window().open(ScreenId.PREFERENCES));
        feed.say(Statuses.with(Statuses.member(3, 6), Duty.INM, Statuses.uid(3).toString(), List.of(), false));
        TestWindow.await("a warning and the main claim", () -> text("leader-agreement").equals("(5 of 6 agree)") && text(Ids.LEADER_BADGE).contains("birch"));
    }

    @Test
    void shouldStartANodeHereOrHideTheButton() {
        TestWindow.await("6 of 6 nodes responding", () -> text(Ids.ALIVE_COUNT).equals("6 of 6 nodes responding"));
        robot.clickOn("#" + Ids.START_NODE).clickOn("With a random ID");
        TestWindow.await("asked", () -> feed.asked.contains("start"));
        feed.whyNoStart("32 nodes run on this machine already");
        TestWindow.await("no more", () -> !window.find(Ids.START_NODE, MenuButton.class).isVisible());
    }

    @Test
    void shouldSimulateAClusterOfTheChosenSize() {
        TestWindow.run(() -> {
            SimulationDialog.show(window.window(), () -> { });
            window.window().scene().getRoot().applyCss();
            window.find(SimulationDialog.NODES, Spinner.class).getEditor().setText("5");
            window.find(SimulationDialog.PER_MACHINE, Spinner.class).getEditor().setText("3");
            window.find(Ids.yes(SimulationDialog.ID), Button.class).fire();
        });
        TestWindow.await("three nodes on one machine, and two on another", () -> MachineView.several(window.window().view().get()).stream()
            .map(machine -> machine.nodes().size()).toList().equals(List.of(3, 2)));
    }

    @Test
    void shouldTakeLettersForLettersWhileSomebodyTypes() {
        TestWindow.run(() -> window.window().open(ScreenId.TIMELINE));
        robot.press(KeyCode.CONTROL, KeyCode.F).release(KeyCode.F, KeyCode.CONTROL).type(KeyCode.B).type(KeyCode.N).type(KeyCode.K);
        assertThat(window.find(Ids.Timeline.FILTER, TextField.class).getText()).isEqualTo("bnk");
        assertThat(window.window().front().id()).isEqualTo(ScreenId.TIMELINE);
    }

    @Test
    void shouldEndItsFeedWhenItCloses() {
        window.close();
        assertThat(feed.isClosed()).isTrue();
    }
}
