package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Spinner;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.election.ElectionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxRobot;

@Tag("ci")
class ClusterScreenTest {
    private static final int RING = 6;
    private static final Path PICTURES = Path.of("target", "pictures");

    private final FxRobot robot = new FxRobot();
    private final FakeFeed feed = FakeFeed.ringOf(RING);
    private TestWindow window;

    @AfterEach
    void close() {
        if (window != null) {
            window.close();
        }
    }

    private void open(FakeFeed shown, Preferences preferences, boolean readOnly, int nodes) {
        window = TestWindow.open(shown, preferences, readOnly);
        TestWindow.await(nodes + " nodes", () -> window.window().view().get().nodes().size() == nodes);
    }

    private void open() {
        open(feed, TestWindow.preferences(), false, RING);
    }

    private Node figure(int i) {
        return window.find(Ids.Cluster.node(Statuses.uid(i)), Node.class);
    }

    private void focus(int i) {
        Node figure = figure(i);
        TestWindow.run(() -> {
            figure.requestFocus();
            window.window().scene().getRoot().applyCss();
        });
    }

    private Uid selected() {
        return TestWindow.call(() -> window.window().selectedNode().get());
    }

    private void picture(String name) throws IOException {
        Files.createDirectories(PICTURES);
        PngFile.write(TestWindow.call(() -> {
            window.window().scene().getRoot().applyCss();
            window.window().scene().getRoot().layout();
            return window.window().scene().snapshot(null);
        }), PICTURES.resolve(name + ".png"));
    }

    @Tag("release")
    @Test
    void shouldWalkRoundTheRingByArrowKeysAndInspectByEnter() {
        open();
        focus(0);
        for (int i = 1; i <= RING; i++) {
            robot.push(KeyCode.RIGHT);
            assertThat(selected()).isEqualTo(Statuses.uid(i % RING));
        }
        robot.push(KeyCode.LEFT);
        assertThat(selected()).isEqualTo(Statuses.uid(RING - 1));
        Label name = window.find(Ids.Cluster.INSPECTOR_NAME, Label.class);
        assertThat(TestWindow.call(name::getText)).isEqualTo(Statuses.name(RING - 1));
        robot.push(KeyCode.ENTER);
        assertThat(TestWindow.call(() -> window.window().scene().getFocusOwner().getId())).isEqualTo(ClusterIds.section("election"));
    }

    @Tag("release")
    @Test
    void shouldStartWithTheInspectorClosedAndCloseItByItsButtonOrEscape() {
        open();
        assertThat(selected()).isEqualTo(Uid.NOBODY);
        window.find(ClusterIds.ACTIVITY, Node.class);
        focus(2);
        press(ClusterIds.CLOSE_INSPECTOR);
        window.find(ClusterIds.ACTIVITY, Node.class);
        focus(2);
        window.find(Ids.Cluster.INSPECTOR, Node.class);
        robot.push(KeyCode.ESCAPE);
        TestWindow.await("Activity is back", () -> window.find(ClusterIds.ACTIVITY, Node.class).isVisible());
    }

    @Tag("release")
    @Test
    void shouldTellAScreenReaderWhoItIsAndHowItIs() {
        open();
        assertThat(TestWindow.call(() -> figure(0).getAccessibleText())).isEqualTo("birch, node ID f000, manager, alive, manager: birch");
        feed.lose(Statuses.member(2, RING), DownCause.CRASHED);
        TestWindow.await("dead", () -> figure(2).getAccessibleText().equals("amber, node ID cdde, idle, dead: its process has exited"));
    }

    @Tag("release")
    @Test
    void shouldExplainEveryValueOfTheInspectorInSightAndToAScreenReader() {
        open();
        focus(0);
        TestWindow.await("the inspector shows it", () -> !rows().isEmpty());
        ToggleButton election = window.find(ClusterIds.section("election"), ToggleButton.class);
        TestWindow.run(election::fire);
        assertThat(TestWindow.call(() -> rows().stream().map(row -> ((Label) row.lookup(".meaning"))).filter(Label::isVisible).map(Label::getText).toList()))
            .contains("Tokens with a higher ID are forwarded; those with a lower ID are discarded.").doesNotHaveDuplicates();
        assertThat(TestWindow.call(() -> rows().stream().map(Node::getAccessibleText).toList())).contains("forwarded / discarded: 0 / 0. Tokens with a higher ID are forwarded; those with a lower ID are discarded.");
    }

    private java.util.Set<Node> rows() {
        return window.find(Ids.Cluster.INSPECTOR_ROWS, Node.class).lookupAll(".inspector-row");
    }

    @Test
    void shouldKillOnlyAfterTheQuestionAndNotByAStrayEnter() {
        feed.say(Statuses.of(2, RING, Duty.ACTIVE, "lamp-3", null));
        open();
        focus(2);
        robot.push(KeyCode.K);
        TestWindow.await("the question", () -> robot.lookup("#" + Ids.Cluster.QUESTION).tryQuery().isPresent());
        assertThat(robot.lookup("#" + Ids.yes(Ids.Cluster.QUESTION)).queryButton().getText()).isEqualTo("Kill amber");
        robot.push(KeyCode.ENTER);
        TestWindow.await("the question is gone", () -> robot.lookup("#" + Ids.Cluster.QUESTION).tryQuery().isEmpty());
        assertThat(feed.asked).isEmpty();
        focus(2);
        robot.push(KeyCode.K);
        TestWindow.await("the question again", () -> robot.lookup("#" + Ids.Cluster.QUESTION).tryQuery().isPresent());
        Button yes = robot.lookup("#" + Ids.yes(Ids.Cluster.QUESTION)).queryButton();
        TestWindow.run(yes::fire);
        TestWindow.await("the command", () -> feed.asked.equals(List.of("kill cdde")));
    }

    private void kill(int i, CompletableFuture<Void> answer) {
        feed.answer(answer);
        focus(i);
        robot.push(KeyCode.K);
        TestWindow.await("the question", () -> robot.lookup("#" + Ids.yes(Ids.Cluster.QUESTION)).tryQuery().isPresent());
        Button yes = robot.lookup("#" + Ids.yes(Ids.Cluster.QUESTION)).queryButton();
        TestWindow.run(yes::fire);
        TestWindow.await("the command", () -> feed.asked.contains("kill " + Statuses.uid(i).shortForm()));
    }

    /** Whoever was killed seldom answers, and with its disk it may be back, as the same, before its answer is given up. */
    @Tag("release")
    @Test
    void shouldCallAKillFailedOnlyWhereTheNodeLivedOn() {
        open();
        CompletableFuture<Void> silence = new CompletableFuture<>();
        kill(2, silence);
        feed.lose(Statuses.member(2, RING), DownCause.CRASHED);
        TestWindow.await("dead", () -> window.window().view().get().alive() == RING - 1);
        feed.say(Statuses.member(2, RING));
        TestWindow.await("back", () -> window.window().view().get().alive() == RING);
        silence.completeExceptionally(new NoAnswerException("amber did not answer"));
        kill(3, CompletableFuture.failedFuture(new NoAnswerException("delta did not answer")));
        TestWindow.await("the one that lives on", () -> robot.lookup("Kill delta failed").tryQuery().isPresent());
        assertThat(robot.lookup("Kill amber failed").tryQuery()).isEmpty();
    }

    @Tag("release")
    @Test
    void shouldPauseForAsLongAsThePersonSays() {
        open();
        focus(3);
        robot.push(KeyCode.SPACE);
        TestWindow.await("the question", () -> robot.lookup("#" + Ids.Cluster.SECONDS).tryQuery().isPresent());
        Button yes = robot.lookup("#" + Ids.yes(Ids.Cluster.QUESTION)).queryButton();
        TestWindow.run(yes::fire);
        TestWindow.await("the command", () -> feed.asked.equals(List.of("pause bccd 8000")));
    }

    @Test
    void shouldIsolateForAsLongAsThePersonSays() {
        open();
        focus(3);
        press(Ids.Cluster.ISOLATE);
        TestWindow.await("the question", () -> robot.lookup("#" + Ids.Cluster.SECONDS).tryQuery().isPresent());
        Spinner<?> seconds = robot.lookup("#" + Ids.Cluster.SECONDS).queryAs(Spinner.class);
        TestWindow.run(() -> {
            seconds.getEditor().setText("many");
            seconds.getEditor().setText("20");
        });
        Button yes = robot.lookup("#" + Ids.yes(Ids.Cluster.QUESTION)).queryButton();
        assertThat(yes.getText()).isEqualTo("Isolate delta");
        TestWindow.run(yes::fire);
        TestWindow.await("the command", () -> feed.asked.equals(List.of("isolate bccd 20000")));
    }

    @Tag("release")
    @Test
    void shouldForgetOnlyADeadNodeAndOnlyAfterTheQuestion() {
        open();
        focus(2);
        Button forget = window.find(Ids.Cluster.FORGET, Button.class);
        assertThat(TestWindow.call(forget::isDisabled)).as("while it is heard").isTrue();
        feed.lose(Statuses.member(2, RING), DownCause.CRASHED);
        TestWindow.await("dead", () -> !forget.isDisabled());
        press(Ids.Cluster.FORGET);
        TestWindow.await("the question", () -> robot.lookup("#" + Ids.Cluster.QUESTION).tryQuery().isPresent());
        robot.push(KeyCode.ENTER);
        TestWindow.await("a stray Enter says no", () -> robot.lookup("#" + Ids.Cluster.QUESTION).tryQuery().isEmpty());
        assertThat(feed.asked).isEmpty();
        press(Ids.Cluster.FORGET);
        TestWindow.await("the question again", () -> robot.lookup("#" + Ids.yes(Ids.Cluster.QUESTION)).tryQuery().isPresent());
        Button yes = robot.lookup("#" + Ids.yes(Ids.Cluster.QUESTION)).queryButton();
        assertThat(yes.getText()).isEqualTo("Forget amber");
        TestWindow.run(yes::fire);
        TestWindow.await("the command", () -> feed.asked.equals(List.of("forget cdde")));
    }

    @Test
    void shouldRestartByAKeyWhereThatIsPossibleAndSayWhyWhereItIsNot() {
        open();
        focus(1);
        robot.push(KeyCode.R);
        TestWindow.await("why not", () -> robot.lookup("Restart cedar: not possible").tryQuery().isPresent());
        assertThat(feed.asked).isEmpty();
        feed.lose(Statuses.member(1, RING), DownCause.CRASHED);
        feed.whyNoRestart("");
        Button restart = window.find(Ids.Cluster.RESTART, Button.class);
        TestWindow.await("it can be started again", () -> !restart.isDisabled());
        focus(1);
        robot.push(KeyCode.R);
        TestWindow.await("the command", () -> feed.asked.equals(List.of("restart deef")));
    }

    private void press(String id) {
        Button button = window.find(id, Button.class);
        TestWindow.run(button::fire);
    }

    @Test
    void shouldShowItselfBeforeItStartsNodesAndSayThatTheyStart() {
        FakeFeed starting = new FakeFeed();
        starting.nodesOfItsOwn(7);
        open(starting, TestWindow.preferences(), false, 0);
        assertThat(robot.lookup("Starting 7 nodes on this computer").tryQuery()).isPresent();
        assertThat(Visibility.isVisible(window.find(Ids.Cluster.START_DEMO, Button.class))).as("nothing else is offered meanwhile").isFalse();
        TestWindow.await("it may begin", starting::hasBegun);
        starting.nodesOfItsOwn(0);
        TestWindow.await("all have ended", () -> robot.lookup("No cluster named “test” was found").tryQuery().isPresent());
    }

    @Tag("release")
    @ParameterizedTest
    @ValueSource(ints = {14, 18})
    void shouldFitTheRingAndTheInspectorsActionsIntoTheSmallestWindow(int fontPx) throws IOException {
        window = TestWindow.open(feed, TestWindow.preferences().withFontPx(fontPx), 1_000, 700);
        TestWindow.await("a ring", () -> window.window().view().get().nodes().size() == RING);
        focus(1);
        picture("cluster-low-" + fontPx);
        TestWindow.run(() -> {
            figuresInside();
            assertThat(window.find(Ids.Cluster.RING, Node.class).getLayoutBounds().getWidth()).isGreaterThan(520);
            Node card = window.find(Ids.Cluster.INSPECTOR, Node.class);
            Node kill = window.find(Ids.Cluster.KILL, Node.class);
            assertThat(card.localToScene(card.getLayoutBounds()).contains(kill.localToScene(kill.getLayoutBounds()))).isTrue();
            assertThat(card.localToScene(card.getLayoutBounds()).getMaxY()).isLessThan(window.window().scene().getHeight());
        });
    }

    private void figuresInside() {
        Node ring = window.window().scene().lookup("#" + Ids.Cluster.RING);
        for (int i = 0; i < RING; i++) {
            Node name = window.window().scene().lookup("#" + Ids.Cluster.node(Statuses.uid(i))).lookup(".name");
            assertThat(ring.localToScene(ring.getLayoutBounds()).contains(name.localToScene(name.getBoundsInLocal()))).as("name of " + Statuses.name(i)).isTrue();
        }
    }

    @Tag("release")
    @Test
    void shouldSayWhyANodeWithoutAllowFaultsCannotBeKilled() {
        feed.say(Statuses.allowingFaults(Statuses.member(1, RING), false));
        open();
        focus(1);
        Button kill = window.find(Ids.Cluster.KILL, Button.class);
        TestWindow.await("kill is off", kill::isDisabled);
        assertThat(TestWindow.call(kill::getAccessibleHelp)).isEqualTo("cedar was started without --allow-faults. To kill, pause or isolate it from here, restart it with that option.");
        robot.push(KeyCode.K);
        assertThat(robot.lookup("#" + Ids.Cluster.QUESTION).tryQuery()).isEmpty();
    }

    @Test
    void shouldOfferNothingThatChangesAnythingInAReadOnlyWindow() {
        open(feed, TestWindow.preferences(), true, RING);
        focus(1);
        for (String id : List.of(Ids.Cluster.KILL, Ids.Cluster.PAUSE, Ids.Cluster.ISOLATE, Ids.Cluster.RESTART, Ids.Cluster.FORGET)) {
            Button button = window.find(id, Button.class);
            assertThat(TestWindow.call(() -> button.isDisabled() && !button.getParent().getParent().isVisible())).as(id).isTrue();
        }
        assertThat(robot.lookup((Label label) -> label.getText().contains("press K")).tryQuery()).isEmpty();
        assertThat(robot.lookup("#" + ClusterIds.GUIDE).tryQuery()).isEmpty();
        for (String id : List.of(Ids.START_NODE, ClusterIds.SHOW_GUIDE)) {
            assertThat(TestWindow.call(() -> Visibility.isVisible(window.find(id, Node.class)))).as(id).isFalse();
        }
        window.find(Ids.READ_ONLY_CHIP, Label.class);
    }

    @Tag("release")
    @Test
    void shouldSayThatNobodyIsHeardAndWhatCanBeDone() throws IOException {
        open(new FakeFeed(), TestWindow.preferences(), false, 0);
        Node empty = window.find(Ids.Cluster.EMPTY, Node.class);
        assertThat(TestWindow.call(empty::isVisible)).isTrue();
        TestWindow.await("the search has ended", () -> robot.lookup("No cluster named “test” was found").tryQuery().isPresent());
        for (String id : List.of(Ids.Cluster.START_DEMO, Ids.Cluster.SIMULATE, Ids.Cluster.CHANGE_PORT, Ids.Cluster.COPY_COMMAND)) {
            assertThat(window.find(id, Button.class).isDisabled()).as(id).isFalse();
        }
        picture("cluster-empty");
    }

    @Tag("release")
    @Test
    void shouldOfferTheSameByAClickOnTheRightButton() {
        open();
        focus(4);
        Node figure = figure(4);
        // As a platform does it on a right click or on the menu key; Monocle does neither.
        TestWindow.run(() -> figure.fireEvent(new ContextMenuEvent(ContextMenuEvent.CONTEXT_MENU_REQUESTED, 5, 5, 300, 300, false, null)));
        TestWindow.await("the menu", () -> robot.lookup("Kill…   K").tryQuery().isPresent());
        robot.push(KeyCode.ESCAPE);
        TestWindow.await("the menu is gone", () -> robot.lookup("Kill…   K").tryQuery().isEmpty());
    }

    @Test
    void shouldShowTwoSidesOfAPartitionAndALongName() throws IOException {
        String sixty = "a-node-whose-name-has-sixty-letters-because-somebody-wanted-it";
        NodeStatus s = Statuses.member(1, RING);
        feed.say(new NodeStatus(s.uid(), sixty, s.address(), 1, s.phase(), s.role(), "", s.view(), 1, s.inm(), false, s.successor(), s.predecessor(),
            List.of(), ElectionState.IDLE, null, null, List.of(), 0, 0, 0, s.details()));
        for (int i = 4; i < RING; i++) {
            feed.say(Statuses.with(Statuses.member(i, RING), Duty.IDLE, "", List.of(), i == 4));
        }
        open(feed, TestWindow.preferences().withDark(true), false, RING);
        feed.pass(3_100);
        TestWindow.await("two sides", () -> window.window().view().get().sides().size() == 2);
        assertThat(TestWindow.call(() -> window.find(Ids.Cluster.RING, Node.class).lookupAll(".side-area").size())).as("one area for each side").isEqualTo(2);
        assertThat(TestWindow.call(() -> window.window().scene().getRoot().lookupAll(".banner").size())).isZero();
        assertThat(TestWindow.call(() -> robot.lookup(".news-headline").queryLabeled().getText())).contains("cut off from");
        picture("cluster-two-sides");
    }

    @Test
    void shouldGreyTheWholeRingWhenNobodyIsHeard() throws IOException {
        open();
        feed.pass(6_000);
        TestWindow.await("all grey", () -> window.window().scene().getRoot().lookupAll(".node-figure.unknown").size() == RING);
        assertThat(TestWindow.call(() -> window.find(Ids.ALIVE_COUNT, Label.class).getText())).isEqualTo("0 of 6 nodes responding");
        picture("cluster-stale");
    }
}
