package org.gavel.desktop.screens.election;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Step.Caption;
import org.gavel.desktop.model.story.Story;

/**
 * What the step bar says at one moment.
 *
 * @param stages the stages with their names, in order
 * @param stage the current stage
 * @param progress how much of the current stage is done, from 0 to 1
 * @param caption what happens in this step
 * @param timing says that the steps are slower than the election was
 * @param canGoBack whether there is an earlier step
 * @param canGoOn whether there is a later step, or a result
 */
record StepModel(
        Map<Stage, String> stages,
        Stage stage,
        double progress,
        Caption caption,
        String timing,
        boolean canGoBack,
        boolean canGoOn) {
    /** Describes the playback's step. A brief description leaves out how long the election really took. */
    static StepModel of(Playback playback, ClusterView live, boolean brief) {
        ElectionScript script = playback.script();
        String timing = live.elections()
                .of(script)
                .flatMap(ResultModel::duration)
                .filter(duration -> !brief)
                .map(duration -> "Slowed down: it took " + duration)
                .orElse(playback.isStalled() ? "Not finished" : "Slowed down");
        return new StepModel(
                named(Stage.OF_ELECTION, stage -> stage.title(script.cause(), script.shutDown(), script.isOfRing())),
                playback.step().stage(),
                playback.stageProgress(),
                playback.isStalled() ? stalled(playback) : playback.step().caption(),
                timing,
                playback.index() > 0,
                playback.hasNext() || script.isFinished());
    }

    /** Describes a step of a story other than an election. */
    static StepModel of(StepCursor<Story> position) {
        return new StepModel(
                named(position.script().stages(), Stage::title),
                position.step().stage(),
                position.stageProgress(),
                position.step().caption(),
                "Slowed down",
                position.index() > 0,
                true);
    }

    private static Map<Stage, String> named(List<Stage> stages, Function<Stage, String> title) {
        Map<Stage, String> named = new LinkedHashMap<>();
        stages.forEach(stage -> named.put(stage, title.apply(stage)));
        return named;
    }

    /** Returns the stages in their order. */
    List<Stage> order() {
        return List.copyOf(stages.keySet());
    }

    private static Caption stalled(Playback playback) {
        String headline = "This election has no winner yet";
        return switch (playback.step().stage()) {
            case CRASH, SUSPECTED ->
                new Caption(
                        "No election has started yet",
                        "It starts when the other nodes give up on the "
                                + playback.script().office() + ".");
            case TOKENS -> new Caption(headline, "No token has returned to its sender. The nodes keep trying.");
            default ->
                new Caption(headline, "A nominee leads only with the promises of a majority. The nodes keep trying.");
        };
    }
}
