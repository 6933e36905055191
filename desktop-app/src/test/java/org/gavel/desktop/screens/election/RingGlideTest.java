package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.shell.Pump;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restarts an auctioneer while its election is played, and follows its figure to its new place on the ring. */
@Tag("release")
class RingGlideTest {
    private final WatchedWorld watched = new WatchedWorld(1);
    private long clockMs;
    private final StoryPlayer player = new StoryPlayer(() -> clockMs);

    /** One frame of each step, then the first frame after the election. */
    private final List<ClusterView> steps = new ArrayList<>();

    private ClusterView afterwards;
    private Uid restarted;
    private TestWindow window;
    private RingPane ring;

    @BeforeEach
    void playAnElection() {
        watched.world().startNodes(6);
        run(6_000);
        watched.world().newClient("sela").start("lamp", 600_000);
        run(5_000);
        SimulatedNode auctioneer = watched.world().active("lamp-1");
        restarted = auctioneer.uid();
        auctioneer.kill();
        run(8_000);
        watched.restart(auctioneer);
        run(6_000);
        assertThat(player.isPresenting()).isTrue();
        assertThat(order(watched.view())).as("the node has rejoined elsewhere").isNotEqualTo(order(steps.get(0)));
        run(30_000);
        window = TestWindow.open(new FakeFeed());
        ring = TestWindow.call(this::openRing);
    }

    @AfterEach
    void close() {
        TestWindow.run(ring::rest);
        window.close();
    }

    private void run(long ms) {
        watched.run(ms, tick -> {
            clockMs += Pump.PERIOD_MS;
            ClusterView shown = player.present(tick.view());
            if (player.isPresenting() && player.current().orElseThrow().index() >= steps.size()) {
                steps.add(shown);
            } else if (!player.isPresenting() && !steps.isEmpty() && afterwards == null) {
                afterwards = shown;
            }
        });
    }

    private RingPane openRing() {
        RingPane pane = new RingPane(uid -> {}, VirtualTime.clock());
        StackPane root = new StackPane(pane);
        root.getStyleClass().add("gavel");
        Scene scene = new Scene(root, 900, 600);
        scene.getStylesheets().setAll(window.window().scene().getStylesheets());
        pane.show(steps.get(0), "", List.of());
        scene.snapshot(null);
        return pane;
    }

    private static List<Uid> order(ClusterView view) {
        return view.nodes().stream().map(NodeView::uid).toList();
    }

    private Point2D seat(Uid node) {
        return new Point2D(ring.figure(node).getLayoutX(), ring.figure(node).getLayoutY());
    }

    private Point2D place(Uid node) {
        return seat(node)
                .add(ring.figure(node).getTranslateX(), ring.figure(node).getTranslateY());
    }

    private List<Point2D> seats() {
        return order(afterwards).stream().map(this::seat).toList();
    }

    @Test
    void shouldKeepEveryNodeInPlaceUntilTheElectionIsOverAndThenGlide() {
        TestWindow.run(() -> {
            List<Point2D> seats = seats();
            assertThat(steps).hasSizeGreaterThan(5).allSatisfy(step -> {
                ring.show(step, "", List.of());
                assertThat(seats()).isEqualTo(seats);
            });
            Point2D old = place(restarted);
            ring.show(afterwards, "", List.of());
            assertThat(seat(restarted).distance(old)).isGreaterThan(50);
            assertThat(place(restarted).distance(old)).isLessThan(1);
        });
        TestWindow.await("the node arrives", () -> place(restarted).equals(seat(restarted)));
    }

    @Test
    void shouldJumpIfMotionIsReduced() {
        TestWindow.run(() -> {
            ring.dress(14, true);
            Point2D old = place(restarted);
            ring.show(afterwards, "", List.of());
            assertThat(place(restarted)).isEqualTo(seat(restarted)).isNotEqualTo(old);
        });
    }

    @Test
    void shouldEndAGlideAsSoonAsMotionIsReduced() {
        TestWindow.run(() -> {
            ring.show(afterwards, "", List.of());
            ring.dress(Preferences.FONT_PX, true);
            assertThat(place(restarted)).isEqualTo(seat(restarted));
        });
    }

    @Test
    void shouldShowTheNewRingWholeWhenItIsToldToRest() {
        TestWindow.run(() -> {
            ring.show(afterwards, "", List.of());
            ring.rest();
            assertThat(place(restarted)).isEqualTo(seat(restarted));
            assertThat(ring.lookup(".arrow").getParent().getOpacity()).isEqualTo(1);
        });
    }

    @Test
    void shouldLetTheTabKeyFollowTheNewOrder() {
        TestWindow.run(() -> {
            ring.show(afterwards, "", List.of());
            assertThat(ring.figure(restarted).getParent().getChildrenUnmodifiable())
                    .containsExactlyElementsOf(
                            order(afterwards).stream().<Node>map(ring::figure).toList());
        });
    }
}
