package org.gavel.desktop.screens.power;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

@Tag("ci")
class PowerCutWindowTest {
    private static final int NODES = 5;

    private final FxRobot robot = new FxRobot();
    private TestWindow window;

    @AfterEach
    void close() {
        window.close();
    }

    private void see(String what, Predicate<ClusterView> condition) {
        TestWindow.await(what, () -> condition.test(window.window().view().get()));
    }

    private void press(String id) {
        TestWindow.await(id, () -> Visibility.isVisible(window.find(id, Button.class)));
        TestWindow.run(window.find(id, Button.class)::fire);
    }

    private BoardLine auction() {
        return TestWindow.call(() -> window.window().board().get().get(0));
    }

    private List<String> figures() {
        return TestWindow.call(() -> window.find("power-figures", HBox.class).lookupAll(".label").stream()
                .map(label -> ((Label) label).getText())
                .toList());
    }

    @Test
    void shouldStopTheCountdownRestoreThePowerAndCountTheBidsThatWereKept() {
        SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 7, NODES, new Uid(7), "mika");
        feed.speed(SimulatedFeed.SPEED_MAX);
        window = TestWindow.open(feed);
        see("one ring", view -> view.alive() == NODES && view.leaders().agreed());
        String auctionId = VirtualTime.answer(
                        feed.house().start(new StartRequest("lamp", 3_600_000, null, null, null, true, null)))
                .auctionId();
        VirtualTime.answer(feed.house().bid(auctionId, 5_000, null));
        VirtualTime.answer(feed.house().bid(auctionId, 6_000, null));
        see(
                "both bids",
                view -> view.group(auctionId).filter(group -> group.bids() == 2).isPresent());

        press(Ids.Cluster.POWER_CUT);
        press(Ids.yes(Ids.Cluster.POWER_QUESTION));
        see("no power", view -> view.power().count(NodePower.OFF) == NODES);
        BoardLine stopped = auction();
        long cutMs = TestWindow.call(() -> window.window().view().get().nowMs());
        see("15 s later", view -> view.nowMs() > cutMs + 15_000);
        assertThat(auction().paused()).isTrue();
        assertThat(auction().clock()).isEqualTo(stopped.clock());
        assertThat(figures()).containsSequence("2", "bids before the cut");
        assertThat(robot.lookup("All " + NODES + " nodes stopped at once.").tryQuery())
                .isPresent();

        feed.paused(true);
        press(PowerSwitch.RESTORE_ID);
        see("all are starting", view -> view.power().count(NodePower.STARTING) == NODES);
        feed.paused(false);
        TestWindow.await(
                "the card is back in place of the steps",
                () -> robot.lookup("#power-figures").tryQuery().isPresent());
        TestWindow.await("the result", () -> figures().contains("bids kept"));
        assertThat(figures()).containsSequence("2 of 2", "bids kept");
        TestWindow.await("the countdown runs", () -> !auction().paused());

        press("power-close");
        TestWindow.await("the card is gone", () -> robot.lookup("#power-card")
                .match(Visibility::isVisible)
                .tryQuery()
                .isEmpty());
    }

    @Test
    void shouldRestartAllCrashedNodesAtOnce() {
        FakeFeed feed = FakeFeed.ringOf(NODES);
        feed.whyNoRestart("");
        feed.lose(Statuses.member(3, NODES), DownCause.CRASHED);
        feed.lose(Statuses.member(4, NODES), DownCause.CRASHED);
        window = TestWindow.open(feed);
        press(Ids.Cluster.SWITCH_ON);
        assertThat(feed.asked)
                .containsExactlyInAnyOrder(
                        "restart " + Statuses.uid(3).shortForm(),
                        "restart " + Statuses.uid(4).shortForm());
    }
}
