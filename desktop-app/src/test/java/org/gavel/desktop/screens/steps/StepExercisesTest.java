package org.gavel.desktop.screens.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Pane;
import javafx.scene.text.Text;
import org.gavel.desktop.feed.PausedAuction;
import org.gavel.desktop.feed.steps.PausedInstant;
import org.gavel.desktop.feed.steps.StepReport;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.monitor.LogLine;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.testing.TestProfile;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testfx.api.FxRobot;

/** Performs the exercises of the Learn screen in the window, with the mouse and with the keyboard alone. */
@Tag("release")
class StepExercisesTest {
    private static final int TRIES_MAX = 80;
    private static final long BID_CENTS = 5_500;

    private final FxRobot robot = new FxRobot();
    private final PausedAuction auction = new PausedAuction(TestSeed.or(7), "mika");
    private final SimulatedNode auctioneer = auction.look(world -> world.active(PausedAuction.ID));
    /** These are in the order of their IDs, so the last one wins the election. */
    private final List<SimulatedNode> followers = auction.look(world -> world.followers(PausedAuction.ID));

    private TestWindow window;
    private boolean byKeyboard;
    /** The report that the window has drawn last. */
    private volatile StepReport drawn;

    /** Each exercise uses one device, and with {@code gavel.exhaustive} the other one too. */
    static Stream<Boolean> keyboardFirst() {
        return Stream.of(true, false).limit(TestProfile.size(1, 2));
    }

    static Stream<Boolean> mouseFirst() {
        return keyboardFirst().map(keyboard -> !keyboard);
    }

    private void open(boolean keyboard) {
        byKeyboard = keyboard;
        window = TestWindow.open(auction.feed(), TestWindow.preferences().withReducedMotion(true), 1_366, 768);
        TestWindow.run(() -> {
            // Painting would take most of the time.
            window.window().scene().getRoot().setOpacity(0);
            window.window()
                    .afterEachTick(() -> drawn =
                            auction.feed().instant().map(PausedInstant::report).orElse(null));
        });
        TestWindow.await(
                "the auction is watched",
                () -> drawn != null && !window.window().board().get().isEmpty());
        StepReport before = drawn;
        // The minimum bid changes just before the clock stops, which must not block the user's bid.
        auction.feed().script(world -> world.newClient("Robin").bid(PausedAuction.ID, 5_000));
        auction.pass(200);
        TestWindow.await(
                "the watch has begun",
                () -> drawn != before
                        && window.find("bid-amount", TextField.class).getText().contains("55"));
    }

    @AfterEach
    void close() {
        window.close();
        auction.close();
    }

    @ParameterizedTest
    @MethodSource("keyboardFirst")
    void shouldKeepAnUnansweredBidAndRepeatALostToken(boolean keyboard) {
        open(keyboard);
        storeBidOn(2);
        killAuctioneer();

        String winner = followers.get(2).name();
        String token = "Token " + followers.get(2).uid().shortForm();
        stepUntil("sent " + token);
        List<String> before = rows();
        long sentMs = auction.look(world -> world.nowMs());
        select(token + ".*");
        press("flight-drop", KeyCode.D);
        assertThat(rows()).noneMatch(row -> row.startsWith(token));
        press("step-back", KeyCode.COMMA);
        assertThat(rows()).isEqualTo(before);
        TestWindow.await(
                "the bid panel knows the auction again",
                () -> window.find("bid-amount", TextField.class).getText().contains("55"));
        select(token + ".*");
        press("flight-drop", KeyCode.D);
        stepUntil("sent " + token);
        assertThat(auction.<Long>look(world -> world.nowMs())).isEqualTo(sentMs + 50);

        stepUntil("committed the bid");
        assertThat(text("step-headline")).startsWith(winner).contains("became the auctioneer");
        assertThat(text("step-waiting")).contains("Your bid has no answer yet.");
        assertThat(auction.holdersOf(BID_CENTS)).hasSize(3);
    }

    @ParameterizedTest
    @MethodSource("mouseFirst")
    void shouldOverwriteAStoredBid(boolean keyboard) {
        open(keyboard);
        storeBidOn(1);
        killAuctioneer();
        String holder = followers.get(0).name();
        stepUntil("sent Prepare");
        select("Prepare.* to " + holder);
        press("flight-hold", KeyCode.H);
        stepUntil("sent Append");
        assertThat(auction.holdersOf(BID_CENTS)).containsExactly(holder);
        List<DrawnCell> cells = TestWindow.call(this::cells);
        DrawnCell stale = cells.stream()
                .filter(cell -> cell.node().equals(holder) && cell.text().equals("55.00"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(cells));
        assertThat(stale.epoch()).isEqualTo(1);
        assertThat(cells).contains(new DrawnCell(followers.get(2).name(), stale.index(), 2, "no-op"));
        assertThat(text("vote-reason"))
                .startsWith("Entry " + stale.index() + " differs: " + holder + "'s 55.00 is from epoch 1.");
        select("Prepare.*, on hold");
        press("flight-hold", KeyCode.H);
        stepUntil("overwrote the bid");
        assertThat(text("step-headline")).startsWith(holder);
        assertThat(auction.holdersOf(BID_CENTS)).isEmpty();
    }

    private void storeBidOn(int count) {
        if (byKeyboard) {
            robot.push(KeyCode.B);
        }
        press("bid-button", KeyCode.CONTROL, KeyCode.ENTER);
        stepUntil("stored the bid");
        for (int i = 0; i < followers.size(); i++) {
            select("Append.* to " + followers.get(i).name());
            press(i < count ? "flight-deliver" : "flight-drop", i < count ? KeyCode.ENTER : KeyCode.D);
        }
        assertThat(auction.holdersOf(BID_CENTS)).hasSize(count + 1);
    }

    private void killAuctioneer() {
        String yes = Ids.yes(Ids.Cluster.QUESTION);
        if (byKeyboard) {
            repeat(
                    () -> robot.push(KeyCode.RIGHT),
                    () -> window.window().selectedNode().get().equals(auctioneer.uid()));
        } else {
            robot.clickOn(TestWindow.<Point2D>call(() -> window.find(Ids.Cluster.RING, RingPane.class)
                    .figure(auctioneer.uid())
                    .localToScreen(0, 0)));
        }
        robot.push(KeyCode.K);
        if (byKeyboard) {
            repeat(
                    () -> robot.push(KeyCode.TAB),
                    () -> yes.equals(window.window().scene().getFocusOwner().getId()));
        }
        press(yes, KeyCode.SPACE);
        assertThat(text("step-headline")).isEqualTo("You killed " + auctioneer.name() + ".");
    }

    private void select(String pattern) {
        if (byKeyboard) {
            robot.push(KeyCode.I);
        }
        repeat(
                byKeyboard ? () -> robot.push(KeyCode.DOWN) : () -> robot.clickOn(pill(pattern)),
                () -> matching(".flight-row", pattern).getPseudoClassStates().contains(FlightCard.SELECTED));
    }

    private Point2D pill(String pattern) {
        return TestWindow.call(() -> {
            Node pill = matching(".flight-pill", pattern);
            return pill.localToScreen(
                    pill.getLayoutBounds().getCenterX(), pill.getLayoutBounds().getCenterY());
        });
    }

    private Node matching(String selector, String pattern) {
        return all(selector)
                .filter(node -> node.getAccessibleText().matches(pattern))
                .findFirst()
                .orElseThrow(() -> new AssertionError(pattern + " is not among "
                        + all(selector).map(Node::getAccessibleText).toList()));
    }

    private Stream<Node> all(String selector) {
        return window.window().scene().getRoot().lookupAll(selector).stream();
    }

    private List<String> rows() {
        return TestWindow.call(
                () -> all(".flight-row").map(Node::getAccessibleText).sorted().toList());
    }

    /** The robot is slow, so it makes only the first of the steps. */
    private void stepUntil(String part) {
        press("step-forward", KeyCode.PERIOD);
        repeat(
                () -> awaitEffect(
                        "a step",
                        () -> TestWindow.run(
                                () -> window.find("step-forward", Button.class).fire())),
                () -> window.find("step-headline", Label.class).getText().contains(part));
    }

    private static void repeat(Runnable action, Callable<Boolean> done) {
        for (int tries = 0; !TestWindow.call(done); tries++) {
            assertThat(tries).isLessThan(TRIES_MAX);
            action.run();
        }
    }

    private void press(String id, KeyCode... keys) {
        awaitEffect(id, byKeyboard ? () -> robot.push(keys) : () -> robot.clickOn("#" + id));
    }

    private void awaitEffect(String what, Runnable action) {
        StepReport before = drawn;
        action.run();
        TestWindow.await("the effect of " + what, () -> drawn != before && !(drawn instanceof StepReport.Rewinding));
        compareCellsWithLogs();
    }

    /** A cell as the user reads it: under the index that stands above it, and with the epoch on its badge. */
    private record DrawnCell(String node, long index, long epoch, String text) {}

    private List<DrawnCell> cells() {
        window.window().scene().getRoot().applyCss();
        window.window().scene().getRoot().layout();
        List<DrawnCell> cells = new ArrayList<>();
        all("#vote-rows .replica-row")
                .forEach(row -> row.lookupAll(".diagram-cell").forEach(cell -> {
                    if (cell.lookup(".epoch-badge") instanceof Pane badge) {
                        double x = cell.localToScene(cell.getLayoutBounds()).getCenterX();
                        Label heading = (Label) all("#vote-indexes .entry-index")
                                .filter(index -> Math.abs(index.localToScene(index.getLayoutBounds())
                                                        .getCenterX()
                                                - x)
                                        < 2)
                                .findFirst()
                                .orElseThrow();
                        cells.add(new DrawnCell(
                                ((Label) row.lookup(".strong")).getText(),
                                Long.parseLong(heading.getText()),
                                Long.parseLong(((Text) badge.getChildren().get(0)).getText()),
                                ((Label) cell).getText()));
                    }
                }));
        return cells;
    }

    /** A killed node has no log to compare, and its row keeps its last report. */
    private void compareCellsWithLogs() {
        List<DrawnCell> cells = TestWindow.call(this::cells);
        long group = TestWindow.call(() -> window.window()
                .view()
                .get()
                .accounts()
                .inFocus(PausedAuction.ID)
                .group());
        Map<String, List<LogLine>> logs = auction.look(world -> world.livingNodes().stream()
                .filter(node -> node.status().auction() != null)
                .collect(Collectors.toMap(SimulatedNode::name, node -> node.logPage(new LogPage.Query(group, 0))
                        .lines())));
        assertThat(cells)
                .filteredOn(cell -> !cell.node().equals(auctioneer.name()) || logs.containsKey(cell.node()))
                .isNotEmpty()
                .allSatisfy(cell -> assertThat(logs.get(cell.node()))
                        .as("the log behind %s", cell)
                        .anyMatch(line -> line.index() == cell.index() && line.epoch() == cell.epoch()));
    }

    private String text(String id) {
        return TestWindow.call(() -> window.find(id, Label.class).getText());
    }
}
