package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.image.WritableImage;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.paint.Color;
import javafx.scene.shape.Polyline;
import javafx.scene.shape.Shape;
import javafx.scene.text.Text;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.model.Accounts;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.TokenView;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.testing.CssWarnings;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.replication.GroupStatus;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Draws rings of many sizes and checks that nothing is covered. The pictures are left in target/pictures. */
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RingPicturesTest {
    private static final Path PICTURES = Path.of("target", "pictures");

    /** The window only supplies the style sheets. */
    private TestWindow window;

    @BeforeAll
    void open() {
        window = TestWindow.open(new FakeFeed());
    }

    @AfterAll
    void close() {
        window.close();
    }

    @ParameterizedTest
    @CsvSource({
        "5, 14, 575, 375", "8, 18, 575, 375", "8, 14, 965, 580", "11, 14, 965, 580", "11, 18, 575, 375",
        "14, 14, 575, 375", "14, 14, 1440, 760", "7, 40, 1880, 900", "30, 14, 965, 580", "30, 14, 575, 375",
        "100, 14, 1440, 760", "100, 12, 575, 375"
    })
    void shouldKeepEveryLabelInsideAndClearOfTheOthers(int nodes, int fontPx, int width, int height)
            throws IOException {
        ClusterView view = crisis(nodes, List.of());
        try (CssWarnings warnings = new CssWarnings()) {
            WritableImage picture = draw(view, fontPx, width, height, ring -> {
                List<Bounds> labels = new ArrayList<>();
                for (NodeView node : view.nodes()) {
                    if (nodes == 100 && !ring.figure(node.uid()).label().isVisible()) {
                        continue;
                    }
                    assertThat(ring.figure(node.uid()).label().isVisible())
                            .as(node.name())
                            .isTrue();
                    Bounds label = bounds(ring.figure(node.uid()).label());
                    assertThat(bounds(ring).contains(label)).as(node.name()).isTrue();
                    assertThat(labels).as(node.name()).noneMatch(label::intersects);
                    labels.add(label);
                }
                assertThat(((Shape) ring.lookup(".arrow")).getStroke())
                        .as("styled in the first frame")
                        .isNotEqualTo(Color.BLACK);
                Bounds centre = bounds(ring.lookup(".ring-centre"));
                assertThat(ring.lookupAll(".core")).hasSize(nodes).noneMatch(core -> centre.intersects(bounds(core)));
            });
            assertThat(warnings.all()).isEmpty();
            Files.createDirectories(PICTURES);
            PngFile.write(picture, PICTURES.resolve("ring-" + nodes + "-" + fontPx + "px-" + width + ".png"));
        }
    }

    /** In a handout, a long name at the top or the bottom moves inside, where an arrow bypasses a crashed node. */
    @ParameterizedTest
    @ValueSource(ints = {1, 14, 15, 16})
    void shouldCrossNoLabelWithAnArrow(int crashed) {
        int nodes = 30;
        FakeFeed feed = FakeFeed.ringOf(nodes);
        ClusterModel model = new ClusterModel();
        model.absorb(feed.take());
        NodeStatus before = Statuses.named(Statuses.member(crashed - 1, nodes), "workstation-1");
        feed.say(Statuses.successor(before, Statuses.uid(crashed + 1)));
        feed.say(Statuses.named(Statuses.member(crashed + 1, nodes), "workstation-2"));
        feed.lose(Statuses.member(crashed, nodes), DownCause.CRASHED);
        ClusterView view = model.absorb(feed.take());
        draw(view, 14, 710, 570, ring -> {
            assertThat(ring.lookupAll(".arrow")).hasSize(nodes - 1);
            for (NodeView node : view.nodes()) {
                Node label = ring.figure(node.uid()).label();
                assertThat(label.isVisible()).as(node.name()).isTrue();
                assertThat(ring.lookupAll(".arrow"))
                        .as(node.name())
                        .noneMatch(arrow -> crosses((Polyline) arrow, bounds(label)));
            }
        });
    }

    private static boolean crosses(Polyline line, Bounds box) {
        List<Double> points = line.getPoints();
        return IntStream.range(0, points.size() / 2)
                .anyMatch(i -> box.contains(line.localToScene(points.get(2 * i), points.get(2 * i + 1))));
    }

    @ParameterizedTest
    @CsvSource({"575, 375", "1440, 760"})
    void shouldCoverNoNodeWithATokenThatPassesIt(int width, int height) {
        draw(crisis(8, List.of(token(0.5, Flight.Fate.PASSED, ""))), 18, width, height, ring -> {
            Bounds pill = bounds(ring.lookup(".token"));
            Bounds passed = bounds(ring.figure(Statuses.uid(2)).lookup(".core"));
            // The node is round, and the round ends of the pill leave a fifth of its height free at the corners.
            double awayX = Math.max(0, Math.abs(pill.getCenterX() - passed.getCenterX()) - pill.getWidth() / 2);
            double awayY = Math.max(0, Math.abs(pill.getCenterY() - passed.getCenterY()) - pill.getHeight() / 2);
            assertThat(Math.hypot(awayX, awayY)).isGreaterThan(passed.getWidth() / 2 - pill.getHeight() / 5);
        });
    }

    @ParameterizedTest
    @CsvSource({"14, 575, 375", "30, 575, 375", "30, 620, 490"})
    void shouldCoverNoNameWithAToken(int nodes, int width, int height) {
        List<TokenView> tokens = IntStream.range(0, nodes / 2)
                .mapToObj(i -> new TokenView(
                        i,
                        Flight.Kind.ANNOUNCEMENT,
                        Statuses.uid(1),
                        Statuses.uid(2 * i),
                        Statuses.uid(2 * i + 1),
                        0.5,
                        Flight.Fate.PASSED,
                        ""))
                .toList();
        draw(crisis(nodes, tokens), 14, width, height, ring -> {
            for (Node name : ring.lookupAll(".name")) {
                assertThat(ring.lookupAll(".announcement"))
                        .hasSameSizeAs(tokens)
                        .noneMatch(pill -> bounds(pill).intersects(bounds(name)));
            }
        });
    }

    /** The first size is that of a lesson's ring in the smallest window. */
    @ParameterizedTest
    @CsvSource({"5, 386, 290", "5, 575, 375", "8, 575, 375"})
    void shouldCoverNoLabelWithACallout(int nodes, int width, int height) {
        for (int from = 0; from < nodes; from++) {
            Uid receiver = Statuses.uid((from + 1) % nodes);
            TokenView token = new TokenView(
                    1,
                    Flight.Kind.TOKEN,
                    Statuses.uid(1),
                    Statuses.uid(from),
                    receiver,
                    1,
                    Flight.Fate.DISCARDED,
                    "bccd < deef");
            ClusterView view = crisis(nodes, List.of(token));
            draw(view, 14, width, height, ring -> {
                Bounds callout = bounds(ring.lookup(".token-callout"));
                assertThat(view.nodes())
                        .filteredOn(
                                node -> bounds(ring.figure(node.uid()).label()).intersects(callout))
                        .extracting(NodeView::name)
                        .as("covered by the callout at %s", receiver)
                        .isEmpty();
            });
        }
    }

    @Test
    void shouldExplainADiscardedTokenAndEveryOtherMark() {
        draw(crisis(8, List.of(token(1, Flight.Fate.DISCARDED, "bccd < deef"))), 14, 965, 580, ring -> {
            assertThat(texts(ring.lookup(".token-callout"), ".label")).containsOnly("Discarded", "bccd < deef");
            assertThat(texts(ring.getParent(), ".legend-entry"))
                    .containsOnly(
                            "Manager",
                            "Follower",
                            "Idle",
                            "Down",
                            "Suspected",
                            "Probes",
                            "Heartbeat",
                            "Next node",
                            "Discarded token");
        });
    }

    @Test
    void shouldRestartACrashedNodeFromItsButton() {
        List<Uid> restarted = new ArrayList<>();
        draw(crisis(7, List.of()), 14, 965, 580, ring -> {
            ring.onRestart(uid -> true, restarted::add);
            assertThat(ring.lookupAll(".restart")).singleElement().matches(Node::isVisible);
            ((Button) ring.lookup("#" + RingPane.restartId(Statuses.uid(2)))).fire();
        });
        assertThat(restarted).containsExactly(Statuses.uid(2));
    }

    @Test
    void shouldSelectNoOtherNodeWhenAClickedRestartButtonVanishes() {
        draw(crisis(7, List.of()), 14, 965, 580, ring -> {
            Node button = ring.lookup(".restart");
            button.fireEvent(new MouseEvent(
                    MouseEvent.MOUSE_PRESSED,
                    0,
                    0,
                    0,
                    0,
                    MouseButton.PRIMARY,
                    1,
                    false,
                    false,
                    false,
                    false,
                    true,
                    false,
                    false,
                    false,
                    false,
                    true,
                    null));
            assertThat(ring.getScene().getFocusOwner())
                    .as("a focus on the button would pass to the next node")
                    .isNotSameAs(button);
        });
    }

    @Test
    void shouldDrawTheTextOfAPillWithoutALayoutPass() {
        TestWindow.run(() -> {
            Pill pill = new Pill();
            new Scene(new BorderPane(pill));
            pill.dress("€60.50", "pill bid");
            Text text = (Text) pill.lookup(".text");
            assertThat(text.getText()).isEqualTo("€60.50");
            assertThat(text.getBoundsInParent().getCenterY()).isBetween(0.0, pill.getHeight());
        });
    }

    @Test
    void shouldRunTheFrameTimerWhileATokenMoves() {
        draw(crisis(8, List.of(token(0, Flight.Fate.PASSED, ""))), 14, 965, 580, ring -> {
            ring.dress(14, false);
            ring.show(crisis(8, List.of(token(0, Flight.Fate.PASSED, ""))), "", List.of());
            assertThat(ring.isAnimating()).as("while the token waits").isFalse();
            ring.show(crisis(8, List.of(token(0.9, Flight.Fate.PASSED, ""))), "", List.of());
            assertThat(ring.isAnimating()).isTrue();
            ring.rest();
            assertThat(ring.isAnimating()).as("at rest").isFalse();
        });
    }

    @Test
    void shouldShowHeartbeatsWithoutTheFrameTimer() {
        WatchedWorld watched = new WatchedWorld(1);
        watched.world().startNodes(5);
        watched.run(8_000, tick -> {});
        draw(watched.view(), 14, 965, 580, ring -> {
            ring.dress(14, false);
            assertThat(ring.isAnimating()).as("before the first heartbeat").isFalse();
            watched.run(6_000, tick -> ring.show(tick.view(), "", List.of()));
            assertThat(ring.lookupAll(".pulse")).isNotEmpty();
            assertThat(ring.isAnimating()).isFalse();
            ring.rest();
            assertThat(ring.lookupAll(".pulse")).as("at rest").noneMatch(Node::isVisible);
            ring.dress(14, true);
            watched.run(6_000, tick -> ring.show(tick.view(), "", List.of()));
            assertThat(ring.isAnimating()).as("with reduced motion").isFalse();
            assertThat(ring.lookupAll(".heartbeat-line")).hasSize(4);
        });
    }

    private WritableImage draw(ClusterView view, int fontPx, int width, int height, Consumer<RingPane> check) {
        return TestWindow.call(() -> {
            RingPane ring = new RingPane(uid -> {}, VirtualTime.clock());
            ring.setPrefSize(width, height);
            ring.onRestart(uid -> true, uid -> {});
            ring.dress(fontPx, true);
            BorderPane root = new BorderPane(ring, null, null, new RingLegend(ring), null);
            root.getStyleClass().add("gavel");
            root.setPrefWidth(width);
            Scene scene = new Scene(root, width, height + 56);
            scene.getStylesheets().setAll(window.window().scene().getStylesheets());
            ring.show(view, "", List.of());
            WritableImage picture = scene.snapshot(null);
            check.accept(ring);
            ring.rest();
            return picture;
        });
    }

    private static Bounds bounds(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    private static List<String> texts(Node within, String selector) {
        return within.lookupAll(selector).stream()
                .map(label -> ((Label) label).getText())
                .toList();
    }

    private static TokenView token(double progress, Flight.Fate fate, String comparison) {
        return new TokenView(
                1, Flight.Kind.TOKEN, Statuses.uid(1), Statuses.uid(1), Statuses.uid(3), progress, fate, comparison);
    }

    /** An auction has just lost its auctioneer, and the last node, which has a long name, is suspected. */
    private static ClusterView crisis(int nodes, List<TokenView> tokens) {
        FakeFeed feed = FakeFeed.ringOf(nodes);
        ClusterModel model = new ClusterModel();
        model.absorb(feed.take());
        NodeStatus.LogStatus log = new NodeStatus.LogStatus(
                GroupStatus.Role.FOLLOWER, 1, 3, 2, List.of("1.1+", "1.2+", "1.3-"), "", null, null);
        String last = Statuses.uid(nodes - 1).toString();
        feed.say(Statuses.with(
                Statuses.member(0, nodes), Duty.INM, Statuses.uid(0).toString(), List.of(last), false));
        feed.say(Statuses.successor(Statuses.of(1, nodes, Duty.FOLLOWER, "lamp-3", log), Statuses.uid(3)));
        feed.say(Statuses.of(2, nodes, Duty.ACTIVE, "lamp-3", log));
        feed.say(Statuses.of(3, nodes, Duty.FOLLOWER, "lamp-3", log));
        feed.say(Statuses.named(Statuses.member(nodes - 1, nodes), "auction-house-node-with-forty-letters-in"));
        feed.lose(Statuses.of(2, nodes, Duty.ACTIVE, "lamp-3", log), DownCause.CRASHED);
        ClusterView v = model.absorb(feed.take());
        return new ClusterView(
                v.nowMs(),
                v.connection(),
                v.nodes(),
                v.groups(),
                v.leaders(),
                v.viewId(),
                v.alive(),
                v.sides(),
                v.banners(),
                tokens,
                v.elections(),
                v.lastEvent(),
                v.lastSentence(),
                v.feedAgeMs(),
                v.eventsPerS(),
                v.eventsDropped(),
                v.market(),
                v.power(),
                Accounts.of(v.nodes(), v.power(), v.market()),
                v.episodes());
    }
}
