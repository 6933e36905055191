package org.gavel.desktop.screens.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.BooleanSupplier;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.learn.lesson.LessonLibrary;
import org.gavel.desktop.screens.learn.lesson.LessonView.State;
import org.gavel.desktop.testing.VirtualTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays a lesson through its feed, without a window. */
@Tag("ci")
class LessonRunTest {
    private ClusterView view = ClusterView.EMPTY;

    private void await(LessonRun run, BooleanSupplier condition) {
        VirtualTime.sees("the lesson continues", () -> view = run.tick().view(), seen -> condition.getAsBoolean());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldCountTheMessagesOfASimulatedElectionExactly(long seed) {
        try (LessonRun run = new LessonRun(LessonLibrary.builtIn("01-largest-uid.md"), seed, VirtualTime.clock())) {
            run.allowFrames(Integer.MAX_VALUE);
            await(run, () -> run.view().state() == State.READING);
            run.next();
            await(run, () -> run.view().state() == State.ASKING);
            run.predict(run.view().choices().get(0));
            await(
                    run,
                    () -> run.view().state() == State.READING
                            && view.elections().scripts().stream()
                                    .anyMatch(script -> !script.former().isNobody()
                                            && view.elections().of(script).isPresent()));
            assertThat(view.elections().scripts())
                    .filteredOn(script -> !script.former().isNobody())
                    .extracting(
                            script -> view.elections().of(script).orElseThrow().account())
                    .singleElement()
                    .matches(account -> account.isWhole(), "is whole");
        }
    }

    @Test
    void shouldShowNodesWithoutPowerAsSwitchedOff() {
        try (LessonRun run = new LessonRun(LessonLibrary.builtIn("10-power-cut.md"), 1, VirtualTime.clock())) {
            run.allowFrames(Integer.MAX_VALUE);
            await(run, () -> run.view().state() == State.READING);
            run.next();
            await(run, () -> run.view().state() == State.ASKING);
            run.predict(run.view().choices().get(0));
            await(run, () -> run.view().state() == State.READING);

            assertThat(view.nodes())
                    .filteredOn(node -> view.power().of(node.uid()) == NodePower.OFF)
                    .hasSize(4);
            assertThat(view.isCutOff()).isFalse();
        }
    }
}
