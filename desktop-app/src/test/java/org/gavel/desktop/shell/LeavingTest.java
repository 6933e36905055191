package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.event.Event;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.WindowEvent;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.SimulationSize;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Checks that the app asks before it stops or leaves anything, and that renaming changes only the name. */
@Tag("release")
class LeavingTest {
    private static final FeedSettings NAMELESS =
            new FeedSettings("test", 45_454, "loopback", List.of(), new Uid(7), "", null);

    private final FxRobot robot = new FxRobot();
    private final FakeFeed feed = FakeFeed.ringOf(3);
    private final List<String> opened = new CopyOnWriteArrayList<>();

    private TestWindow window(FeedSettings settings) {
        return TestWindow.open(
                feed,
                settings,
                new FeedSource() {
                    @Override
                    public Uid uidOf(String name) {
                        return new Uid(name.equals("Anna") ? 11 : 12);
                    }

                    @Override
                    public ClusterFeed live(FeedSettings there) {
                        opened.add("port " + there.port());
                        return new FakeFeed();
                    }

                    @Override
                    public ClusterFeed demo(FeedSettings there) {
                        opened.add("demo");
                        return new FakeFeed();
                    }
                },
                TestWindow.preferences().withName(settings.name()),
                false);
    }

    private boolean isAsked(String id) {
        return robot.lookup("#" + id).tryQuery().isPresent();
    }

    private void answer(String button) {
        TestWindow.await("the question", () -> isAsked(Ids.LEAVING));
        TestWindow.run(() -> robot.lookup("#" + button).<Button>query().fire());
        TestWindow.await("it is answered", () -> !isAsked(Ids.LEAVING));
    }

    @Test
    void shouldAskBeforeStoppingItsOwnNodes() {
        feed.nodesOfItsOwn(3);
        FeedSettings there = new FeedSettings("test", 45_999, "loopback", List.of(), new Uid(7), "mika", null);
        try (TestWindow window = window(there.withPort(45_454))) {
            TestWindow.await(
                    "the nodes are reachable",
                    () -> window.window().view().get().alive() == 3);
            Desk desk = window.window();
            Map<String, Runnable> actions = Map.of(
                    "the close button",
                    () -> Event.fireEvent(
                            window.stage(), new WindowEvent(window.stage(), WindowEvent.WINDOW_CLOSE_REQUEST)),
                    "another port",
                    () -> desk.feeds().connect(there),
                    "a demo",
                    desk.feeds()::startDemo,
                    "a simulation",
                    () -> desk.feeds().startSimulation(SimulationSize.USUAL),
                    "a recording",
                    () -> desk.feeds().show(FakeFeed::new));
            actions.forEach((way, action) -> {
                TestWindow.run(action);
                answer(Ids.no(Ids.LEAVING));
                assertThat(feed.isClosed()).as(way).isFalse();
                assertThat(window.stage().isShowing()).as(way).isTrue();
            });
            robot.press(KeyCode.CONTROL, KeyCode.Q).release(KeyCode.Q, KeyCode.CONTROL);
            answer(Ids.no(Ids.LEAVING));
            assertThat(opened).isEmpty();
            assertThat(desk.settings().port()).isEqualTo(45_454);
            TestWindow.run(() -> desk.feeds().connect(there));
            answer(Ids.yes(Ids.LEAVING));
            TestWindow.await("the old one is closed", feed::isClosed);
            assertThat(opened).containsExactly("port 45999");
        }
    }

    @Test
    void shouldCloseAtOnceIfItRunsNoNodes() {
        try (TestWindow window = window(NAMELESS)) {
            TestWindow.await(
                    "the nodes are reachable",
                    () -> window.window().view().get().alive() == 3);
            TestWindow.run(() ->
                    Event.fireEvent(window.stage(), new WindowEvent(window.stage(), WindowEvent.WINDOW_CLOSE_REQUEST)));
            assertThat(TestWindow.call(window.stage()::isShowing)).isFalse();
        }
    }

    @Test
    void shouldSayWhatIsLost() {
        BoardLine lamp = new BoardLine(
                "lamp-1",
                "Banker's lamp",
                "125.00",
                3,
                "you",
                "130.00",
                70_000,
                false,
                "leading",
                true,
                false,
                false,
                MoneyFormat.PLAIN);
        BoardLine cake = new BoardLine(
                "cake-1", "Cake", "20.00", 1, "tove", "", -1, false, "", false, true, false, MoneyFormat.PLAIN);
        assertThat(consequences(3, 3, FeedMode.LIVE, cake, lamp))
                .startsWith("All its 3 nodes run in this app")
                .contains("amp, unfinished at 125.00 (you: leading)\n")
                .endsWith("Cake, over at 20.00");
        assertThat(consequences(1, 3, FeedMode.LIVE, lamp))
                .startsWith(
                        "1 node runs in this app and will stop with it. The rest of the cluster (2 of 3 nodes) keeps running");
        assertThat(consequences(0, 3, FeedMode.LIVE, lamp))
                .startsWith("Your bids remain valid")
                .contains("Banker's lamp");
        assertThat(consequences(0, 3, FeedMode.LIVE, cake)).isEmpty();
        assertThat(consequences(0, 3, FeedMode.SIMULATION, cake)).isEmpty();
        assertThat(consequences(0, 3, FeedMode.SIMULATION, lamp)).contains("Banker's lamp");
        assertThat(consequences(0, 3, FeedMode.REPLAY, lamp)).isEmpty();
    }

    @Test
    void shouldNotSayThatAStoppedClusterKeepsRunning() {
        BoardLine lamp = new BoardLine(
                "lamp-1",
                "Lamp",
                "125.00",
                3,
                "you",
                "",
                70_000,
                false,
                "leading",
                true,
                false,
                false,
                MoneyFormat.PLAIN);
        FakeFeed stopped = FakeFeed.ringOf(3);
        stopped.mode(FeedMode.LIVE);
        stopped.take().nodes().forEach(node -> stopped.lose(node.status(), DownCause.SHUT_DOWN));

        assertThat(LeaveConsequences.of(stopped, new ClusterModel().absorb(stopped.take()), List.of(lamp))
                        .orElseThrow()
                        .loss())
                .startsWith("No node is responding.")
                .contains("Lamp")
                .doesNotContain("keeps running", "remain valid");
    }

    private static String consequences(int own, int alive, FeedMode mode, BoardLine... board) {
        FakeFeed some = FakeFeed.ringOf(alive);
        some.nodesOfItsOwn(own);
        some.mode(mode);
        return LeaveConsequences.of(some, new ClusterModel().absorb(some.take()), List.of(board))
                .map(LeaveConsequences::loss)
                .orElse("");
    }

    @Test
    void shouldAskForTheNameBeforeTheFirstBidAndOnlyThen() {
        List<String> bids = new ArrayList<>();
        try (TestWindow window = window(NAMELESS)) {
            Desk desk = window.window();
            TestWindow.run(() -> desk.feeds()
                    .withName(() -> bids.add(desk.settings().name() + " "
                            + desk.settings().bidder().value())));
            TestWindow.await("the question", () -> isAsked(Ids.NAME_FIELD));
            assertThat(bids).isEmpty();
            TestWindow.run(
                    () -> robot.lookup("#" + Ids.NAME_FIELD).<TextField>query().clear());
            assertThat(robot.lookup("#" + Ids.yes(Ids.NAME_QUESTION))
                            .<Button>query()
                            .isDisabled())
                    .isTrue();
            TestWindow.run(
                    () -> robot.lookup("#" + Ids.NAME_FIELD).<TextField>query().setText(" Anna "));
            TestWindow.run(() -> robot.lookup("#" + Ids.yes(Ids.NAME_QUESTION))
                    .<Button>query()
                    .fire());
            TestWindow.await("the bid", () -> bids.equals(List.of("Anna 11")));
            assertThat(desk.preferences().get().name()).isEqualTo("Anna");
            assertThat(feed.introduced).containsExactly("Anna");
            TestWindow.run(() -> desk.feeds().withName(() -> bids.add("again")));
            assertThat(bids).endsWith("again");
        }
    }

    @Test
    void shouldSayThatItAsksForTheClerksName() {
        try (TestWindow window = window(NAMELESS)) {
            TestWindow.run(() -> window.window().feeds().withClerkName(() -> {}));
            TestWindow.await("the question", () -> isAsked(Ids.NAME_FIELD));
            assertThat(robot.lookup("Who is the clerk at this computer?").tryQuery())
                    .isPresent();
        }
    }

    @Test
    void shouldChangeOnlyTheNameWhenRenaming() {
        feed.nodesOfItsOwn(3);
        try (TestWindow window =
                window(new FeedSettings("test", 46_600, "loopback", List.of(), new Uid(7), "mika", null))) {
            TestWindow.run(() -> window.window().open(ScreenId.PREFERENCES));
            TestWindow.run(
                    () -> window.find(Ids.Preferences.NAME, TextField.class).setText("Tove"));
            TestWindow.run(
                    () -> window.find(Ids.Preferences.APPLY, Button.class).fire());
            TestWindow.await(
                    "the new name", () -> window.window().settings().name().equals("Tove"));
            assertThat(TestWindow.call(
                            () -> window.find("my-identity", Label.class).getText()))
                    .endsWith("by the ID " + window.window().settings().bidder().shortForm() + ".");
            assertThat(feed.isClosed()).isFalse();
            assertThat(opened).isEmpty();
            assertThat(window.window().settings().port())
                    .as("given at the start")
                    .isEqualTo(46_600);
            assertThat(window.window().preferences().get().port()).isEqualTo(45_454);
        }
    }

    @Test
    void shouldNotSaveNetworkSettingsIfTheUserCancels() {
        feed.nodesOfItsOwn(3);
        try (TestWindow window =
                window(new FeedSettings("test", 45_454, "loopback", List.of(), new Uid(7), "mika", null))) {
            TestWindow.run(() -> window.window().open(ScreenId.PREFERENCES));
            Button apply = window.find(Ids.Preferences.APPLY, Button.class);
            TestWindow.run(
                    () -> window.find(Ids.Preferences.PORT, TextField.class).setText("45999"));
            TestWindow.run(apply::fire);
            answer(Ids.no(Ids.LEAVING));
            assertThat(window.window().preferences().get().port()).isEqualTo(45_454);
            assertThat(apply.isDisabled()).as("the user can try again").isFalse();
            TestWindow.run(apply::fire);
            answer(Ids.yes(Ids.LEAVING));
            TestWindow.await("it is left", feed::isClosed);
            assertThat(window.window().preferences().get().port()).isEqualTo(45_999);
        }
    }

    @Test
    void shouldOfferTheDemoAgainIfItDidNotStart() {
        feed.reset();
        try (TestWindow window = window(NAMELESS)) {
            Button demo = window.find(Ids.Cluster.START_DEMO, Button.class);
            TestWindow.run(demo::fire);
            TestWindow.await("the failed feed is closed", () -> feed.isClosed() && !demo.isDisabled());
            assertThat(opened).containsExactly("demo");
        }
    }

    @Test
    void shouldReturnTheFocusToAControlThatIsEnabledAgain() {
        try (TestWindow window = window(NAMELESS)) {
            TestWindow.run(() -> window.window().open(ScreenId.PREFERENCES));
            TextField field = window.find(Ids.Preferences.NAME, TextField.class);
            TestWindow.run(field::requestFocus);
            TestWindow.run(() -> field.setDisable(true));
            TestWindow.await("the screen itself has the focus", () -> Ids.screen(ScreenId.PREFERENCES)
                    .equals(window.window().scene().getFocusOwner().getId()));
            TestWindow.run(() -> field.setDisable(false));
            assertThat(TestWindow.call(window.window().scene()::getFocusOwner)).isSameAs(field);
        }
    }

    @Test
    void shouldWarnTheHostOfAnEventOnlyOnAMac() {
        assertThat(LeaveConsequences.ofHosting(Computer.Platform.MACOS)
                        .orElseThrow()
                        .loss())
                .contains("local network");
        assertThat(LeaveConsequences.ofHosting(Computer.Platform.WINDOWS)).isEmpty();
    }
}
