package org.gavel.desktop.screens.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;
import org.gavel.desktop.screens.learn.lesson.Lesson;
import org.gavel.desktop.screens.learn.lesson.LessonLibrary;
import org.gavel.desktop.screens.learn.lesson.Prediction;
import org.gavel.desktop.screens.learn.lesson.RingExperiment;
import org.gavel.desktop.screens.learn.lesson.RingExperiment.Order;
import org.gavel.desktop.testing.FakeDesk;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the elections on rings that a user lays out with the textbook's counts. */
@Tag("release")
class RingExperimentTest {
    private static List<Prediction> play(List<Uid> ring, List<Uid> starters, int seed) {
        Lesson lesson = new RingExperiment(ring, starters, seed, true).lesson();
        return new PlayedLesson(lesson, lesson.seed().orElseThrow()).predictions();
    }

    private static void assertElection(List<Uid> ring, List<Uid> starters, int seed, int tokens) {
        List<Prediction> predictions = play(ring, starters, seed);
        assertThat(predictions.get(0).outcome()).contains(Collections.max(ring).shortForm());
        assertThat(predictions.get(1).outcome())
                .as("%s, started by %s", RingExperiment.format(ring), RingExperiment.format(starters))
                .isEqualTo(tokens + " token messages");
    }

    /** Returns the hops from this place to the next ID that is at least as high as the given one. */
    private static int hops(List<Uid> ring, int from, Uid id) {
        int hops = 1;
        while (ring.get((from + hops) % ring.size()).compareTo(id) < 0) {
            hops++;
        }
        return hops;
    }

    /** The worksheet asks the students to derive it. */
    @Test
    void shouldNotGiveTheFormulaAway() {
        RingExperiment falling = new RingExperiment(RingExperiment.Order.FALLING.ids(5, 1), List.of(), 1, true);
        assertThat(falling.lessonFile()).doesNotContain("n(n+1)/2", "2n");
    }

    @Test
    void shouldNeedFifteenTokensOnAFallingRingOfFiveAndCompareBothPredictions() {
        assertThat(play(Order.FALLING.ids(5, 1), List.of(), 15))
                .extracting(Prediction::predicted, Prediction::outcome, Prediction::right)
                .containsExactly(tuple("delta (3000)", "birch (5000)", false), tuple("15", "15 token messages", true));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 8, 12, RingExperiment.NODES_MAX})
    void shouldMatchTheFormulasIfAllStart(int n) {
        assertElection(Order.RISING.ids(n, 1), List.of(), n, 2 * n - 1);
        assertElection(Order.FALLING.ids(n, 1), List.of(), n, n * (n + 1) / 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void shouldMatchTheTextbookOnARandomRing(int seed) {
        int n = 3 + seed;
        List<Uid> ring = Order.RANDOM.ids(n, seed);
        int ofAll = 0;
        for (int i = 0; i < n; i++) {
            ofAll += hops(ring, i, ring.get(i));
        }
        assertElection(ring, List.of(), seed, ofAll);
        assertElection(ring, List.of(ring.get(0)), seed, n + hops(ring, 0, Collections.max(ring)) % n);
    }

    @Test
    void shouldSaveALessonFileThatRepeatsTheExperiment(@TempDir Path folder) throws Exception {
        FakeDesk app = new FakeDesk(null, Optional.of(folder));
        TestWindow.run(() -> {
            new ExperimentForm(app.desk(), experiment -> {}).show();
            app.find("experiment-starters", TextField.class).setText("2000");
            app.find("experiment-predicts", CheckBox.class).setSelected(false);
            app.find("experiment-save", Button.class).fire();
        });
        assertThat(app.awaitNotice().title()).isEqualTo("Lesson saved");

        Lesson saved = LessonLibrary.read(folder.resolve("ring-lesson.txt"));
        PlayedLesson played = new PlayedLesson(saved, saved.seed().orElseThrow());

        assertThat(played.predictions()).isEmpty();
        assertThat(played.page(1).text()).contains("fjord won after 8 token messages.");
    }

    @Test
    void shouldLetSeveralChosenNodesStart() {
        // 3000 makes three hops, 1000 one, and then 5000 five.
        assertElection(Order.FALLING.ids(5, 1), RingExperiment.parseIds("3000 1000"), 1, 9);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            delimiter = ';',
            textBlock =
                    """
                    1000 2000;; A ring needs 3 to 23 IDs.
                    1000 2000 1000;; Another node has the ID 1000.
                    1000 2000 30;; '30' is not a node ID.
                    1000 2000 ffff;; The manager that crashes has the ID ffff.
                    1000 2000 3000; 4000; 4000 is not on the ring.
                    """)
    void shouldSayWhatIsWrong(String ring, String starters, String sentence) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RingExperiment(
                        RingExperiment.parseIds(ring),
                        RingExperiment.parseIds(starters == null ? "" : starters),
                        1,
                        true))
                .withMessageStartingWith(sentence);
    }
}
