package org.gavel.desktop.screens.election;

import java.util.List;
import org.gavel.desktop.model.election.Script;
import org.gavel.desktop.model.election.Step;

/** A position in the steps of an election or of any other story. The script may grow while it is played. */
class StepCursor<S extends Script> {
    /** Messages move during this part of a step, and rest for the remainder so that the caption can be read. */
    private static final double MOVING = 0.6;
    /** After this long without a further step, the election counts as stalled. */
    static final long STALL_MS = 2_500;

    private S script;
    private int index;
    private double elapsedMs;
    private long waitedMs;

    StepCursor(S script) {
        this.script = script;
    }

    S script() {
        return script;
    }

    /** Continues in a newer script, at the same step or else at the nearest earlier one that it still has. */
    void update(S newer) {
        if (newer == script) {
            return;
        }
        List<String> keys = newer.steps().stream().map(Step::key).toList();
        int old = index;
        while (old > 0 && !keys.contains(script.steps().get(old).key())) {
            old--;
        }
        index = Math.max(0, keys.indexOf(script.steps().get(old).key()));
        script = newer;
    }

    Step step() {
        return script.steps().get(index);
    }

    int index() {
        return index;
    }

    boolean hasNext() {
        return index < script.steps().size() - 1;
    }

    /**
     * Lets time pass. No step is left out, however long the time is.
     *
     * @param playing false to finish the motion of the current step and to stay there
     */
    void advance(double ms, boolean playing) {
        elapsedMs = playing ? elapsedMs + ms : Math.min(elapsedMs + ms, Math.max(elapsedMs, movingMs()));
        if (playing && elapsedMs >= step().durationMs() && hasNext()) {
            goTo(index + 1);
        }
    }

    /** Adds to the time for which this election has been waiting or playing, and returns the total. */
    long waitFor(long ms) {
        waitedMs += ms;
        return waitedMs;
    }

    long waitedMs() {
        return waitedMs;
    }

    /** Goes to the beginning of a step. */
    void goTo(int stepIndex) {
        index = stepIndex;
        elapsedMs = 0;
    }

    /** Goes to the moment at which the messages of the previous step have come to rest. */
    void back() {
        index = Math.max(0, index - 1);
        elapsedMs = movingMs();
    }

    /** Returns how much of the step's motion is done, from 0 to 1. */
    double motion() {
        return Math.min(1, elapsedMs / movingMs());
    }

    /** Returns how much of the step's stage is done, from 0 to 1. */
    double stageProgress() {
        List<Step> stage = script.steps().stream()
                .filter(step -> step.stage() == step().stage())
                .toList();
        long before = script.steps().subList(0, index).stream()
                .filter(step -> step.stage() == step().stage())
                .count();
        return (before + Math.min(1, elapsedMs / step().durationMs())) / stage.size();
    }

    /** Returns whether the last step of a finished script has been shown. */
    boolean isOver() {
        return script.isFinished() && !hasNext() && elapsedMs >= step().durationMs();
    }

    /** Returns whether all known steps have been shown and the election has still not finished. */
    boolean isStalled() {
        return !script.isFinished() && !hasNext() && elapsedMs >= step().durationMs() + STALL_MS;
    }

    private double movingMs() {
        return step().durationMs() * MOVING;
    }
}
