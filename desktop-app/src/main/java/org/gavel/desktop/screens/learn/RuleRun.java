package org.gavel.desktop.screens.learn;

import java.util.List;
import java.util.concurrent.CancellationException;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.screens.learn.lesson.Diagram;
import org.gavel.node.verification.mutation.BrokenRule;
import org.gavel.node.verification.mutation.RuleFinding;
import org.gavel.node.verification.mutation.RuleSearch;
import org.gavel.node.verification.mutation.ScenarioResult;

/**
 * Searches for a scenario that goes wrong without a given rule, and then replays it. One thread calls this class, and
 * the search runs on another. It does not use JavaFX.
 */
final class RuleRun implements AutoCloseable {
    /** A short scenario is slowed down so that it lasts at least this long. */
    private static final double MIN_DURATION_MS = 10_000;

    private final BrokenRule rule;
    private final AppClock clock;
    private volatile RuleFinding found;
    private volatile String failure = "";
    private volatile int scenarios;
    private volatile boolean closed;
    private ClusterModel model = new ClusterModel();
    private ReplayFeed replay;
    private List<Diagram> logs = List.of();
    private boolean kept;
    private boolean restarted;
    private boolean paused;

    RuleRun(BrokenRule rule, AppClock clock) {
        this.clock = clock;
        this.rule = rule;
        clock.background().execute(this::search);
    }

    private void search() {
        try {
            found = new RuleSearch(rule, this::count).search();
        } catch (CancellationException e) {
            // The page has been closed.
        } catch (IllegalStateException e) {
            failure = e.getMessage();
        }
    }

    private void count(long seed) {
        if (closed) {
            throw new CancellationException();
        }
        scenarios++;
    }

    BrokenRule rule() {
        return rule;
    }

    /** Returns the search's progress or error, or an empty string once there is a scenario to show. */
    String progress() {
        return !failure.isEmpty()
                ? failure
                : found != null ? "" : "Searching for the shortest scenario that goes wrong: " + scenarios + " tried…";
    }

    /** Restarts the scenario with or without the rule. */
    void keep(boolean isKept) {
        kept = isKept;
        restart();
    }

    boolean isKept() {
        return kept;
    }

    void restart() {
        model = new ClusterModel();
        replay = recording();
        logs = scenario().logs().stream().map(RuleLogs::draw).toList();
        restarted = true;
        paused = false;
        replay.speed(Math.min(1, (replay.endMs() - replay.beginMs()) / MIN_DURATION_MS));
    }

    /** Returns a new replay of the scenario. */
    ReplayFeed recording() {
        return ReplayFeed.of(
                rule.name() + (kept ? ", kept" : ", broken"), scenario().recording(), clock);
    }

    private ScenarioResult scenario() {
        return kept ? found.sound() : found.broken();
    }

    /** Returns the current state of the ring, which is empty until a scenario is found. */
    Tick tick() {
        if (found == null) {
            return new Tick(ClusterView.EMPTY, List.of(), List.of(), true);
        }
        if (replay == null) {
            restart();
        }
        FeedFrame frame = replay.take();
        boolean reset = restarted;
        restarted = false;
        return new Tick(model.absorb(frame), frame.events(), List.of(), reset);
    }

    /** Returns the partition at the replay's position. */
    Partition partition() {
        return replay == null
                ? Partition.NONE
                : Partition.around(scenario().cutOffAt(replay.positionMs() - replay.beginMs()));
    }

    /** Returns the steps up to the replay's position. */
    List<ScenarioResult.Line> stepsSoFar() {
        return replay == null
                ? List.of()
                : scenario().steps().stream()
                        .filter(line -> line.atMs() <= replay.positionMs() - replay.beginMs())
                        .toList();
    }

    /** Returns the frames of the replicas' logs up to the replay's position. */
    List<Diagram> logsSoFar() {
        if (replay == null) {
            return List.of();
        }
        long positionMs = replay.positionMs() - replay.beginMs();
        return logs.subList(0, (int) scenario().logs().stream()
                .filter(frame -> frame.atMs() <= positionMs)
                .count());
    }

    boolean isOver() {
        return replay != null && !paused && !replay.playing();
    }

    /** Returns the violation once the replay has reached it, and an empty string otherwise. */
    String violation() {
        return replay != null
                        && scenario().isWrong()
                        && replay.positionMs() - replay.beginMs() >= scenario().atMs()
                ? scenario().wrong()
                : "";
    }

    String end() {
        return scenario().end();
    }

    /** Returns the outcome of the same scenarios with the rule in place. */
    String control() {
        return found.control();
    }

    void pause(boolean pause) {
        if (replay != null && !isOver() && pause != paused) {
            paused = pause;
            replay.play(!paused);
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
