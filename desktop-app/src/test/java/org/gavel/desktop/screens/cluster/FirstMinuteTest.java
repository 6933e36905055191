package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.BooleanSupplier;
import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;
import javafx.scene.text.Text;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.RivalBidder;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.SeenFocus;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxRobot;

/** Tests the guide and bidding beside the ring as a new user meets them, on simulated nodes. */
class FirstMinuteTest {
    private static final double SPEED = 4;

    private final FxRobot robot = new FxRobot();
    private SimulatedFeed feed;
    private TestWindow window;

    @AfterEach
    void close() {
        window.close();
    }

    private void simulate() {
        feed = SimulatedFeed.open(VirtualTime.clock(), 7, 7, new Uid(7), "mika");
        feed.speed(SPEED);
        window = TestWindow.open(feed);
        awaitStep(ClusterIds.GUIDE_START, "offered");
    }

    private void awaitStep(String id, String state) {
        TestWindow.await(
                id + " is " + state,
                () -> window.find(id, Button.class).getPseudoClassStates().contains(PseudoClass.getPseudoClass(state)));
    }

    private void awaitFocus(String id) {
        TestWindow.await(
                "the focus is on " + id, () -> window.find(id, Node.class).isFocused());
    }

    /**
     * Presses Enter on a step while it is offered. A step is withdrawn whenever the auction's clock stops, so no tick
     * may come between the check and the key.
     */
    private void enterStep(String id) {
        TestWindow.await(id + " is offered and has the focus", () -> {
            Button step = window.find(id, Button.class);
            if (!step.isFocused() || !step.getPseudoClassStates().contains(PseudoClass.getPseudoClass("offered"))) {
                return false;
            }
            for (var type : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_RELEASED)) {
                step.fireEvent(new KeyEvent(type, "", "", KeyCode.ENTER, false, false, false, false));
            }
            return true;
        });
    }

    private void press(String id) {
        Button button = window.find(id, Button.class);
        TestWindow.run(button::fire);
    }

    private boolean shows(String id) {
        return TestWindow.call(() -> window.window().scene().lookup("#" + id) != null);
    }

    private Bounds ringBounds() {
        return TestWindow.call(() -> {
            window.window().scene().getRoot().applyCss();
            window.window().scene().getRoot().layout();
            Node ring = window.find(Ids.Cluster.RING, Node.class);
            return ring.localToScene(ring.getLayoutBounds());
        });
    }

    private void awaitActivity(String start) {
        TestWindow.await(
                "Activity says: " + start,
                () -> window.find(ClusterIds.ACTIVITY, Node.class).lookupAll(".activity-row").stream()
                        .anyMatch(row -> row.getAccessibleText().startsWith(start)));
    }

    private AuctionInfo auction() {
        List<AuctionInfo> auctions =
                window.window().view().get().market().list().auctions();
        assertThat(auctions).hasSize(1);
        return auctions.get(0);
    }

    @Tag("release")
    @Test
    void shouldLeadFromStartToEndByKeyboardWithoutMovingTheRing() {
        simulate();
        Bounds ring = ringBounds();
        robot.push(KeyCode.G);
        enterStep(ClusterIds.GUIDE_START);
        enterStep(ClusterIds.GUIDE_BID);

        awaitFocus(ClusterIds.GUIDE_KILL);
        NodeView auctioneer = TestWindow.call(() -> window.window().view().get().nodes().stream()
                .filter(node -> node.role() == Role.ACTIVE)
                .findFirst()
                .orElseThrow());
        enterStep(ClusterIds.GUIDE_KILL);
        awaitFocus(Ids.no(Ids.Cluster.QUESTION));
        robot.push(KeyCode.ESCAPE);
        awaitFocus(ClusterIds.GUIDE_KILL);
        Label progress = window.find(ClusterIds.GUIDE_PROGRESS, Label.class);
        assertThat(TestWindow.call(progress::getText)).as("a cancelled kill").isEqualTo("2 of 3 steps done");

        enterStep(ClusterIds.GUIDE_KILL);
        awaitFocus(Ids.no(Ids.Cluster.QUESTION));
        robot.push(KeyCode.TAB).push(KeyCode.ENTER);
        TestWindow.await("the election replaces the guide", () -> !shows(ClusterIds.GUIDE));
        assertThat(ringBounds()).isEqualTo(ring);
        assertThat(TestWindow.call(() -> SeenFocus.whyNot(window.window().scene())))
                .isEmpty();
        awaitFocus("cluster-slot");
        TestWindow.await("the steps have begun", () -> shows("election-skip"));
        press("election-skip");

        TestWindow.await("the guide is done", () -> progress.getText().equals("3 of 3 steps done"));
        awaitActivity(auctioneer.name() + " crashed");
        TestWindow.await(
                "the bid has survived",
                () -> !auction().nodes().active().equals(auctioneer.uid().toString())
                        && "mika".equals(auction().bidding().leader()));
        assertThat(ringBounds()).isEqualTo(ring);
        robot.push(KeyCode.G);
        awaitStep(ClusterIds.GUIDE_KILL, "done");
    }

    /** Opens the window on simulated nodes that pass for live ones, because only those ask for the bidder's name. */
    private void openWithoutAName(int width) {
        feed = SimulatedFeed.open(VirtualTime.clock(), 7, 7, new Uid(7), "");
        feed.speed(SPEED);
        ClusterFeed live = (ClusterFeed) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterFeed.class},
                (proxy, method, arguments) ->
                        method.getName().equals("mode") ? FeedMode.LIVE : method.invoke(feed, arguments));
        FeedSettings settings = new FeedSettings("test", 45_454, "loopback", List.of(), new Uid(7), "", null);
        window = TestWindow.open(
                live,
                settings,
                TestWindow.sameFeed(live),
                TestWindow.preferences().withName(""),
                false,
                width,
                768);
        awaitStep(ClusterIds.GUIDE_START, "offered");
    }

    /** Clicks a button until the click has had its effect, because a step can be withdrawn at any tick. */
    private void clickUntil(String id, BooleanSupplier effect) {
        TestWindow.await("the effect of " + id, () -> {
            if (effect.getAsBoolean()) {
                return true;
            }
            Button button = window.find(id, Button.class);
            Bounds bounds = button.localToScreen(button.getLayoutBounds());
            Robot mouse = new Robot();
            mouse.mouseMove(bounds.getCenterX(), bounds.getCenterY());
            mouse.mouseClick(MouseButton.PRIMARY);
            return false;
        });
    }

    @Tag("ci")
    @Test
    void shouldLeadFromStartToEndByMouseAlone() {
        openWithoutAName(1_366);
        Label progress = window.find(ClusterIds.GUIDE_PROGRESS, Label.class);
        robot.clickOn(window.find(ClusterIds.GUIDE_START, Button.class));
        awaitStep(ClusterIds.GUIDE_BID, "offered");

        clickUntil(ClusterIds.GUIDE_BID, () -> shows(Ids.NAME_QUESTION));
        clickUntil(Ids.yes(Ids.NAME_QUESTION), () -> !shows(Ids.NAME_QUESTION));
        awaitStep(ClusterIds.GUIDE_BID, "done");
        assertThat(TestWindow.call(() -> window.window().settings().name())).matches("Bidder \\d{4}");

        clickUntil(ClusterIds.GUIDE_KILL, () -> shows(Ids.Cluster.QUESTION));
        clickUntil(Ids.yes(Ids.Cluster.QUESTION), () -> !shows(Ids.Cluster.QUESTION));
        clickUntil("election-skip", () -> progress.getText().equals("3 of 3 steps done"));
    }

    @Tag("release")
    @ParameterizedTest
    @ValueSource(ints = {1_200, 1_366})
    void shouldShowTheWholeHintAboutTheNameOnASmallLaptop(int width) {
        openWithoutAName(width);
        press(ClusterIds.GUIDE_START);
        awaitStep(ClusterIds.GUIDE_BID, "offered");
        for (ScreenId screen : List.of(ScreenId.CLUSTER, ScreenId.AUCTIONS)) {
            TestWindow.run(() -> window.window().open(screen));
            TestWindow.await(
                    "maximums are offered", () -> Visibility.isVisible(window.find("bid-maximum", Node.class)));
            TestWindow.run(() -> {
                window.window().scene().getRoot().applyCss();
                window.window().scene().getRoot().layout();
                Label hint = window.find("bid-who", Label.class);
                assertThat(((Text) hint.lookup(".text")).getText())
                        .contains("name")
                        .isEqualTo(hint.getText());
            });
        }
    }

    @Tag("ci")
    @Test
    void shouldBidBesideTheRingAndBeAnsweredByTheRival() {
        simulate();
        feed.stage(RivalBidder::join);
        robot.clickOn(window.find(ClusterIds.GUIDE_START, Button.class));
        awaitStep(ClusterIds.GUIDE_BID, "offered");

        Node side = window.find(ClusterIds.SIDE, Node.class);
        Button bid = robot.from(side)
                .lookup((Node node) ->
                        node instanceof Button button && button.getText().startsWith("Bid "))
                .queryButton();

        robot.clickOn(bid);

        awaitStep(ClusterIds.GUIDE_BID, "done");
        awaitActivity("2 bids, up to ");
        TestWindow.await("the cluster has both bids", () -> auction().bidding().bids() == 2);
        TestWindow.await("the card says so", () -> robot.from(side)
                .lookup((Node node) ->
                        node instanceof Label label && label.getText().startsWith("Outbid"))
                .tryQuery()
                .isPresent());
        assertThat(TestWindow.call(() -> window.window().front().id())).isEqualTo(ScreenId.CLUSTER);
    }

    @Test
    void shouldHideTheGuideRememberThatAndBringItBack() {
        window = TestWindow.open(FakeFeed.ringOf(6));
        awaitStep(ClusterIds.GUIDE_START, "current");
        Bounds ring = ringBounds();

        press(ClusterIds.HIDE_GUIDE);
        TestWindow.await("the guide is gone", () -> !shows(ClusterIds.GUIDE));
        assertThat(TestWindow.call(() -> window.window().preferences().get().guideHidden()))
                .isTrue();
        assertThat(ringBounds()).isEqualTo(ring);

        press(ClusterIds.SHOW_GUIDE);
        assertThat(shows(ClusterIds.GUIDE)).isTrue();
        assertThat(TestWindow.call(() -> window.window().preferences().get().guideHidden()))
                .isFalse();
    }
}
