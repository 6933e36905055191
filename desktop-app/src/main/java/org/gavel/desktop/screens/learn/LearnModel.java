package org.gavel.desktop.screens.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.Exercise;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.screens.learn.lesson.Choice;
import org.gavel.desktop.screens.learn.lesson.Lesson;
import org.gavel.desktop.screens.learn.lesson.LessonAuction;
import org.gavel.desktop.screens.learn.lesson.LessonView;
import org.gavel.desktop.screens.learn.lesson.LessonView.State;
import org.gavel.protocol.identity.Uid;

/**
 * The state of a running lesson on the Learn screen: its current page, or an earlier page that is being reread. It does
 * not use JavaFX.
 */
final class LearnModel implements AutoCloseable {
    private final AppClock clock;
    private final List<LessonView> visited = new ArrayList<>();
    private final Results results;
    private Lesson lesson;
    private LessonRun run;
    private DiagramPlayback playback = new DiagramPlayback();
    /** The current page, as far as the pictures have got. */
    private LessonView current = LessonView.PREPARING;
    /** How many pages the student has gone back from the current one. */
    private int back;

    private boolean recorded;

    LearnModel(AppClock clock, Results results) {
        this.results = results;
        this.clock = clock;
    }

    /** Starts a lesson. Unless it has a seed, the time is its seed, so that each run differs. */
    void open(Lesson chosen) {
        close();
        lesson = chosen;
        recorded = false;
        run = new LessonRun(chosen, chosen.seed().isPresent() ? chosen.seed().getAsInt() : clock.elapsedNs(), clock);
    }

    Supplier<ClusterFeed> copyFor(Uid bidder, String name, Optional<Exercise> exercise) {
        return run.copyFor(bidder, name, exercise);
    }

    boolean isOpen() {
        return run != null;
    }

    Lesson lesson() {
        return lesson;
    }

    @Override
    public void close() {
        if (run != null) {
            run.close();
            record();
        }
        run = null;
        visited.clear();
        back = 0;
        playback = new DiagramPlayback();
        current = LessonView.PREPARING;
    }

    /** Adds the run to the results once, when it ends or is left. */
    private void record() {
        if (!recorded) {
            recorded = true;
            results.add(lesson.title(), clock.today(), run.predictions());
        }
    }

    /** Returns what has happened on the ring since the last call. */
    Tick tick() {
        return run.tick();
    }

    /**
     * Advances the diagram, and withholds the page's results until the pictures have shown them.
     *
     * @param electionPlaying whether the ring is still showing an election or another story step by step
     */
    void update(long nowMs, boolean electionPlaying) {
        LessonView latest = run.view();
        playback.update(latest.diagrams(), nowMs, electionPlaying);
        // An election's steps are complete only if the simulation runs on, so its diagram frames are played afterwards.
        run.allowFrames(electionPlaying ? Integer.MAX_VALUE : playback.seen());
        current = electionPlaying || playback.isBehind()
                ? latest.withheld(current, electionPlaying ? -1 : playback.seen())
                : latest;
        if (current.page() < visited.size()) {
            visited.set(current.page(), current);
        } else {
            visited.add(current);
        }
        if (isOver()) {
            record();
        }
    }

    /** Returns the page to show. */
    LessonView view() {
        return back == 0 ? current : visited.get(visited.size() - 1 - back);
    }

    Optional<LessonAuction> auction() {
        return run.auction();
    }

    OptionalLong joinWantedSinceMs() {
        return run.joinWantedSinceMs();
    }

    Partition partition() {
        return run.partition();
    }

    /** Returns the predictions in the lessons that have been finished or left. */
    Results results() {
        return results;
    }

    DiagramPlayback playback() {
        return playback;
    }

    void predict(Choice choice) {
        playback.resume();
        run.predict(choice);
    }

    boolean canGoBack() {
        return visited.size() - 1 - back > 0;
    }

    void back() {
        back += canGoBack() ? 1 : 0;
    }

    /** Returns whether the student can advance, which is always possible from an earlier page. */
    boolean canAdvance() {
        return back > 0 || current.state() == State.READING && !current.isOver();
    }

    boolean isSolutionNext() {
        int next = view().page() + 1;
        return next < lesson.pages().size() && lesson.pages().get(next).isSolution();
    }

    void next() {
        if (back > 0) {
            back--;
        } else if (canAdvance()) {
            if (lesson.goal().isPresent() && isSolutionNext()) {
                results.add(lesson, clock.today(), AttemptLog.Outcome.SOLUTION_SHOWN);
            }
            playback.resume();
            run.next();
        }
    }

    /** Returns whether the lesson has been played to its end. */
    boolean isOver() {
        return current.isOver();
    }

    void setHidden(boolean hidden) {
        if (run != null) {
            run.setHidden(hidden);
        }
    }
}
