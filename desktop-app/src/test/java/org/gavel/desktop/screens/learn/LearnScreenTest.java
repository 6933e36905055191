package org.gavel.desktop.screens.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.feed.steps.DatagramAction;
import org.gavel.desktop.feed.steps.Stepper;
import org.gavel.desktop.screens.learn.lesson.LessonLibrary;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxRobot;

@Tag("release")
class LearnScreenTest {
    /** A lesson with no long waits. */
    private static final String LESSON =
            """
        # Short
        It begins.

        ## Then
        Ask: Is a bid safe?
        Answer: the bid is kept
        Do: start an auction
        Do: bid 100
        Do: wait for the answer
        Do: skip 1 s
        """;

    private static void press(TestWindow window, String id) {
        TestWindow.await(
                id + " can be pressed",
                () -> window.window().scene().lookup("#" + id) instanceof Button button && !button.isDisabled());
        TestWindow.run(() -> ((Button) window.window().scene().lookup("#" + id)).fire());
    }

    private static String page(TestWindow window) {
        return window.find(Ids.Learn.PAGE, ScrollPane.class).getAccessibleText();
    }

    /** On the ring, the focus would select a node, which may be the answer. */
    @Test
    void shouldKeepTheFocusOnThePageWhenNextLeadsToAQuestion() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            TestWindow.run(() -> window.window().open(ScreenId.LEARN));
            press(window, Ids.Learn.lesson(11));
            TestWindow.await("the first page", () -> !window.find(Ids.Learn.NEXT, Button.class)
                    .isDisabled());
            TestWindow.run(() -> window.find(Ids.Learn.NEXT, Button.class).requestFocus());

            press(window, Ids.Learn.NEXT);

            TestWindow.await("the question", () -> window.find(Ids.Learn.NEXT, Button.class)
                    .isDisabled());
            assertThat(TestWindow.call(
                            () -> window.window().scene().getFocusOwner().getId()))
                    .isEqualTo(Ids.Learn.PAGE);
        }
    }

    @Test
    void shouldOpenTheLessonsClusterForStepping() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            TestWindow.run(() -> window.window().open(ScreenId.LEARN));
            press(window, Ids.Learn.lesson(1));
            press(window, "lesson-explore");
            press(window, "step-forward");
            press(window, "step-back");
            TestWindow.await(
                    "the first instant again",
                    () -> window.find("step-headline", Label.class).getText().equals("The simulation is paused."));
            assertThat(window.window().view().get().leaders().agreed()).isTrue();
            press(window, "step-play");
            TestWindow.await(
                    "the bar is back", () -> Visibility.isVisible(window.find(Ids.SIMULATION_PAUSE, Button.class)));
        }
    }

    @Test
    void shouldKeepAnExercisesTaskInSightAndCountItAsDoneOnlyOnceItIsSolved() throws IOException {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3), TestWindow.preferences(), 1_366, 768)) {
            Scene scene = window.window().scene();
            TestWindow.run(() -> window.window().open(ScreenId.LEARN));
            press(window, Ids.Learn.lesson(16));
            press(window, Ids.Learn.NEXT);
            TestWindow.await("the solution", () -> page(window).contains("textbook LCR"));
            TestWindow.pass(1_000);
            assertThat(window.window().preferences().get().learnt()).isEmpty();

            press(window, "lesson-explore");
            TestWindow.await("the task", () -> texts(scene, "#exercise-bar .label")
                    .contains(LessonLibrary.builtIn("16-lost-token.md").task()));
            assertThat(TestWindow.call(() -> texts(scene, "#exercise-solved"))).isEmpty();
            SimulatedFeed copy = (SimulatedFeed) window.window().feed();
            copy.script(LearnScreenTest::loseTheWinningToken);

            TestWindow.await(
                    "it is noticed", () -> !texts(scene, "#exercise-solved").isEmpty());
            TestWindow.await(
                    "it is done",
                    () -> window.window().preferences().get().learnt().equals("16-lost-token.md"));
            savePicture(scene, "exercise");
            press(window, "exercise-back");
            TestWindow.await("the lesson has no bar", () -> texts(scene, "#exercise-bar .label")
                    .isEmpty());
        }
    }

    private static void loseTheWinningToken(World world) {
        Uid highest = world.followers("lamp-1").stream()
                .map(SimulatedNode::uid)
                .max(Uid::compareTo)
                .orElseThrow();
        Stepper stepper = new Stepper(world);
        world.active("lamp-1").kill();
        world.runUntil(() -> !ExerciseSolutionsTest.tokens(stepper, highest).isEmpty(), 10_000);
        ExerciseSolutionsTest.tokens(stepper, highest).forEach(token -> stepper.apply(DatagramAction.DROP, token.id()));
        world.run(1_000);
    }

    @Test
    void shouldWithholdTheAnswerWhileTheElectionIsStepped() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            TestWindow.run(() -> window.window().open(ScreenId.LEARN));
            press(window, Ids.Learn.lesson(1));
            press(window, Ids.Learn.NEXT);
            press(window, Ids.Learn.choice(1));
            Scene scene = window.window().scene();
            TestWindow.await("a token is discarded", () -> {
                if (scene.lookup("#election-caption") instanceof Label caption
                        && caption.getText().contains("discards")) {
                    return true;
                }
                // Going back from the last stage pauses the election, and can never run past its end.
                if (scene.lookup("#election-back") instanceof Button back) {
                    if (back.isDisabled()) {
                        scene.getRoot().lookupAll("#election-steps .stage").stream()
                                .max(Comparator.comparingInt(mark -> mark.getParent()
                                        .getChildrenUnmodifiable()
                                        .indexOf(mark)))
                                .orElseThrow()
                                .getOnMouseClicked()
                                .handle(null);
                    } else {
                        back.fire();
                    }
                }
                return false;
            });
            assertThat(page(window)).doesNotContain("You predicted");
            TestWindow.await("the answer follows the last step", () -> {
                if (scene.lookup("#election-skip") instanceof Button skip) {
                    skip.fire();
                }
                return page(window).contains("You predicted");
            });
        }
    }

    @Test
    void shouldPlayTheStoryOfTheJoinBeforeTheAnswerOnASmallLaptop() throws IOException {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3), TestWindow.preferences(), 1_366, 700)) {
            TestWindow.run(() -> window.window().open(ScreenId.LEARN));
            press(window, Ids.Learn.lesson(11));
            press(window, Ids.Learn.NEXT);
            press(window, Ids.Learn.choice(1));
            Scene scene = window.window().scene();

            awaitHello(scene);
            assertThat(page(window)).doesNotContain("You predicted");
            assertThat(TestWindow.call(() -> texts(scene, ".lesson-ring .uid")))
                    .contains("c000", "3000", "9000", "7000");
            savePicture(scene, "lesson-join");

            press(window, "election-skip");
            TestWindow.await("the answer", () -> page(window).contains("You predicted"));
            savePicture(scene, "lesson-joined");
            press(window, "lesson-replay");
            awaitHello(scene);
        }
    }

    @Test
    void shouldPlayAJoinWithWhichALessonFileBegins(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("join.txt"),
                "# Join\nNodes: 3\nDo: show the next join\nDo: add node 0001\nDo: wait for one ring\n");
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            TestWindow.run(() -> window.window().open(ScreenId.LEARN, file));
            awaitHello(window.window().scene());
        }
    }

    /** Waits for the first step of a join, and goes back to it if the story is further on. */
    private static void awaitHello(Scene scene) {
        TestWindow.await("the broadcast", () -> {
            if (scene.lookup("#election-back") instanceof Button back && Visibility.isVisible(back)) {
                back.fire();
            }
            return String.join("", texts(scene, "#election-caption")).contains("broadcasts Hello");
        });
    }

    private static void savePicture(Scene scene, String name) throws IOException {
        Path pictures = Files.createDirectories(Path.of("target", "pictures"));
        PngFile.write(TestWindow.call(() -> scene.snapshot(null)), pictures.resolve(name + ".png"));
    }

    /** The first window on a screen of 1366x768 leaves a margin around itself. */
    @ParameterizedTest
    @ValueSource(ints = {14, 18})
    void shouldShowEveryMessageAroundALostOneOnASmallLaptop(int fontPx) {
        try (TestWindow window =
                TestWindow.open(FakeFeed.ringOf(3), TestWindow.preferences().withFontPx(fontPx), 1_302, 660)) {
            TestWindow.run(() -> window.window().open(ScreenId.LEARN));
            press(window, Ids.Learn.lesson(12));
            press(window, Ids.Learn.NEXT);
            press(window, Ids.Learn.choice(1));
            Scene scene = window.window().scene();
            TestWindow.await("the last message is drawn", () -> {
                if (scene.lookup("#diagram-step") instanceof Button step) {
                    step.fire();
                }
                return texts(scene, ".message-label").stream().anyMatch(text -> text.endsWith("again"));
            });

            assertThat(TestWindow.call(() -> String.join("\n", texts(scene, ".message-lanes .label"))))
                    .contains("100.00", "110.00", "120.00")
                    .doesNotContain("not shown");
            assertThat(TestWindow.call(() -> {
                        scene.getRoot().applyCss();
                        scene.getRoot().layout();
                        return texts(scene, ".diagram-cell .text");
                    }))
                    .contains("#6 Ada 100.00", "#7 Ada 110.00", "#8 Ada 120.00")
                    .noneMatch(text -> text.endsWith("..."));
        }
    }

    private static List<String> texts(Scene scene, String selector) {
        return scene.getRoot().lookupAll(selector).stream()
                .filter(Visibility::isVisible)
                .map(node -> node instanceof Text text ? text.getText() : ((Label) node).getText())
                .toList();
    }

    @Test
    void shouldPlayACorrectedLessonFileWithoutTouchingTheLiveCluster(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("short.txt"), LESSON.replace("Do: bid", "Do: bit"));
        FakeFeed feed = FakeFeed.ringOf(6);
        try (TestWindow window = TestWindow.open(feed)) {
            TestWindow.run(() -> window.window().open(ScreenId.LEARN, file));
            assertThat(window.find(Ids.Learn.COMPLAINT, Label.class).getText())
                    .contains("short.txt, line 8: 'bit 100' is not a known action (did you mean 'bid'?)");
            Files.writeString(file, LESSON);
            TestWindow.run(() -> window.window().open(ScreenId.LEARN, file));
            assertThat(TestWindow.call(() -> window.window()
                            .scene()
                            .lookup("#" + Ids.Learn.COMPLAINT)
                            .isVisible()))
                    .isFalse();
            press(window, Ids.Learn.NEXT);
            press(window, Ids.Learn.choice(2));
            TestWindow.await(
                    "it is compared", () -> page(window).contains("You predicted: No. The outcome was different."));
            press(window, Ids.Learn.BACK);
            TestWindow.await("the page before", () -> page(window).contains("It begins."));
            Button results = window.find("lesson-results", Button.class);
            assertThat(TestWindow.call(results::isDisabled)).isTrue();
            press(window, Ids.Learn.LEAVE);
            assertThat(TestWindow.call(results::isDisabled)).isFalse();
            assertThat(TestWindow.call(() -> window.window().view().get().alive()))
                    .isEqualTo(6);
            assertThat(window.window().feed()).isSameAs(feed);
            assertThat(feed.asked).isEmpty();
        }
    }

    @Test
    void shouldNotShowTheStateOfAnotherSimulationAboveALesson() {
        SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 7, 0, new Uid(7), "mika");
        feed.paused(true);
        try (TestWindow window = TestWindow.open(feed)) {
            Label chip = window.find(Ids.MODE_CHIP, Label.class);
            TestWindow.await("the pause", () -> chip.getText().startsWith("Paused"));
            Button pause = window.find("simulation-pause", Button.class);

            TestWindow.run(() -> window.window().open(ScreenId.LEARN));

            TestWindow.await("both are gone", () -> Stream.of(chip, pause).noneMatch(Visibility::isVisible));
            TestWindow.run(() -> window.window().open(ScreenId.CLUSTER));
            TestWindow.await("both are back", () -> Visibility.isVisible(chip) && Visibility.isVisible(pause));
        }
    }

    @Test
    void shouldRunARingThatTheUserLaysOut() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3), TestWindow.preferences(), 1_366, 768)) {
            Scene scene = window.window().scene();
            TestWindow.run(() -> window.window().open(ScreenId.LEARN));
            press(window, "lesson-lay-out");
            TestWindow.await("the form", () -> scene.lookup("#experiment-falling") != null);
            TextField ring = window.find("experiment-ring", TextField.class);
            TestWindow.run(() -> ring.setText("1000 2000"));
            assertThat(TestWindow.call(() -> texts(scene, "#experiment-message")))
                    .containsExactly("A ring needs 3 to 23 IDs.");
            TestWindow.run(
                    () -> window.find("experiment-falling", ToggleButton.class).fire());
            assertThat(TestWindow.<String>call(ring::getText)).isEqualTo("5000, 4000, 3000, 2000, 1000");

            press(window, Ids.yes(ExperimentForm.ID));
            press(window, Ids.Learn.choice(5));
            TestWindow.await("the second question", () -> scene.lookup("#" + Ids.Learn.NUMBER) != null);
            Spinner<?> number = window.find(Ids.Learn.NUMBER, Spinner.class);
            TestWindow.run(number::requestFocus);
            TestWindow.await(
                    "the number is selected",
                    () -> number.getEditor().getSelectedText().equals("1"));
            new FxRobot().write("15").push(KeyCode.ENTER);

            TestWindow.await("both are compared", () -> {
                if (scene.lookup("#election-skip") instanceof Button skip) {
                    skip.fire();
                }
                return texts(scene, ".lesson-right").size() == 2;
            });
            press(window, "lesson-again");
            TestWindow.await("the form again", () -> Visibility.isVisible(ring));
        }
    }
}
