package org.gavel.desktop.screens.election;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.story.Story;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.identity.Uid;

/**
 * Plays the stories of one ring, and returns the view as it is presented. Elections play by themselves, one after the
 * other. Any other story plays when it is asked for, and elections then wait. The player only decides what is shown:
 * the cluster and the bidding continue at their own pace. It runs on its own clock, so that it continues while a
 * simulation is paused. It knows no control.
 */
final class StoryPlayer {
    /** With more elections than this to be shown, the oldest that wait are skipped, so that the ring keeps up. */
    static final int QUEUE_MAX = 3;
    /** An election that ended this long before the ring came on show gets only its result card. */
    static final long FRESH_MS = 10_000;
    /** No more time than this passes in one frame, so that a stutter does not cut a caption short. */
    private static final long FRAME_MAX_MS = 500;
    /** A recording at its highest speed advances less than this in one frame, so a longer stride is a jump. */
    static final long JUMP_MS = 3_000;

    /** A finished election that has waited this long for its turn gets only its last step and its result card. */
    static final long WAIT_MAX_MS = 15_000;

    /** Steps hurry once the present has been waiting for this long, measured at normal pace. */
    static final long HURRY_AFTER_MS = 25_000;

    /** A user may be reading a result card for this long. */
    static final long READING_MS = 60_000;

    /** A waiting election's result is hidden only if it came this shortly before the instant on show. */
    private static final long SIMULTANEOUS_MS = 3_000;

    /** An election that begins within this time of the user's fault counts as its result. */
    static final long OWN_FAULT_MS = 20_000;

    private final LongSupplier clockMs;
    private final Instants instants = new Instants();
    private final List<Playback> queue = new ArrayList<>();
    /** For each election that has been seen, whether it has been dealt with; otherwise its result is still due. */
    private final Map<Long, Boolean> settled = new HashMap<>();

    private Playback current;
    private boolean playing = true;
    private boolean still;
    private boolean inRecording;
    private boolean keepsUp = true;

    /** The seats that the nodes keep while the current election is played. */
    private List<Uid> seats = List.of();

    private Playback seated;

    private Pace pace = Pace.NORMAL;
    private long lastMs;
    private ClusterView latest = ClusterView.EMPTY;
    private Outcome outcome;
    private long concludedMs;
    private UserActivity activity = UserActivity.NONE;
    /** The feed's time until which elections count as the result of the user's own fault. */
    private long ownFaultUntilMs = Long.MIN_VALUE;
    /** The election that the user asked to replay, or null. */
    private Election focus;
    /** The outcome that is being played again, or null. */
    private Outcome repeated;

    /** The story on show, if that is not an election; otherwise null. */
    private StepCursor<Story> told;

    /**
     * A finished election.
     *
     * @param view the cluster at the last step
     */
    record Outcome(ElectionScript script, ClusterView view) {}

    StoryPlayer(LongSupplier clockMs) {
        this.clockMs = clockMs;
        lastMs = clockMs.getAsLong();
    }

    /** Takes in the newest view, lets the time since the last call pass, and returns the view to show. */
    ClusterView present(ClusterView view) {
        long nowMs = clockMs.getAsLong();
        long absentMs = nowMs - lastMs;
        long passedMs = Math.min(FRAME_MAX_MS, absentMs);
        boolean jumped = inRecording && view.nowMs() - latest.nowMs() > JUMP_MS;
        lastMs = nowMs;
        observe(view);
        if (absentMs > FRESH_MS && playing || jumped) {
            skipAll();
        }
        if (jumped) {
            dismissOutcome();
        }
        for (Playback playback : queue) {
            if (keepsUp && isWaiting(playback) && playback.waitFor(passedMs) > WAIT_MAX_MS) {
                playback.goTo(playback.script().steps().size() - 1);
            }
        }
        admit(view);
        if (view.power().isCut() && view.alive() == 0 && !isRequested()) {
            // No election matters while no node runs, and the nodes elect again when they start.
            choose();
            skipAll();
            dismissOutcome();
        }
        if (current != null) {
            current.waitFor(playing && !current.isStalled() ? Math.round(passedMs * pace.factor()) : 0);
            current.advance(passedMs * speed(), playing);
            if (current.isOver()) {
                skip();
            }
        } else if (told != null) {
            told.advance(passedMs * pace.factor(), playing);
            if (told.isOver()) {
                skip();
            }
        }
        choose();
        return presented();
    }

    /** Presents a live view, and ends the steps and the result that it has {@link Overtaken}. */
    ClusterView presentLive(ClusterView view) {
        ClusterView shown = present(view);
        while (current != null && repeated == null && isOvertaken(current)) {
            skip();
            shown = presented();
        }
        if (outcome != null && new Overtaken(outcome.script(), view).byAnotherLeader(successor()) && !reportsLoss()) {
            dismissOutcome();
        }
        return shown;
    }

    /** Ends the steps if the user has bid or caused a fault, because its effect belongs to the present. */
    void follow(UserActivity now) {
        if (now.faults() != activity.faults()) {
            ownFaultUntilMs = latest.nowMs() + OWN_FAULT_MS;
        }
        if (now.faults() != activity.faults() || now.bids() != activity.bids()) {
            skipAll();
        }
        activity = now;
    }

    /** A user who is bidding, and has not caused the election, gets its result card without the steps. */
    private boolean isBystander() {
        return activity.isBidding() && latest.nowMs() > ownFaultUntilMs;
    }

    /** Returns the feed's time of the step on show, or nothing while the ring shows the present. */
    OptionalLong shownMs() {
        return isPresenting() ? OptionalLong.of(cursor().step().atMs()) : OptionalLong.empty();
    }

    private boolean isOvertaken(Playback playback) {
        Overtaken overtaken = new Overtaken(playback.script(), latest);
        return overtaken.byLaterFault(instants.atEnd(playback.script()).orElse(latest))
                || overtaken.byLostQuorum(playback.isStalled());
    }

    /** Returns whether the result says that entries were lost, or may have been. */
    boolean reportsLoss() {
        return outcome()
                .flatMap(shown -> latest.elections().of(shown.script()))
                .filter(election ->
                        election.account().lost() > 0 || election.account().forgotten())
                .isPresent();
    }

    /** Takes in a view without playing, so that an election that happens out of sight can be played afterwards. */
    void observe(ClusterView view) {
        latest = view;
        instants.observe(view);
    }

    /** Returns the pace, which rises while the steps hide another election or another failure, or have taken long. */
    private double speed() {
        boolean late = !inRecording && current.waitedMs() > HURRY_AFTER_MS;
        boolean behind =
                keepsUp && repeated == null && (late || queue.stream().anyMatch(this::isWaiting) || hidesFailure());
        return behind ? Math.min(Pace.FAST.factor(), pace.factor() * Pace.FAST.factor()) : pace.factor();
    }

    private boolean isWaiting(Playback playback) {
        return playback != current && playback.script().isFinished();
    }

    private boolean hidesFailure() {
        return instant().nodes().stream()
                .filter(node -> node.health().isLiving()
                        && !node.uid().equals(current.script().former()))
                .anyMatch(node -> latest.node(node.uid())
                        .filter(now -> !now.health().isLiving())
                        .isPresent());
    }

    private void admit(ClusterView view) {
        Map<Long, ElectionScript> scripts = new HashMap<>();
        view.elections().scripts().forEach(script -> scripts.put(script.id(), script));
        settled.keySet().retainAll(scripts.keySet());
        queue.removeIf(playback -> !scripts.containsKey(playback.script().id()));
        queue.forEach(playback -> playback.update(scripts.get(playback.script().id())));

        for (ElectionScript script : view.elections().scripts()) {
            // A leader that has only begun a new epoch leaves no change to show.
            if (script.cause() == Cause.ITSELF
                    || isInTheWay(script, view)
                    || wouldCoverFailure(script)
                    || isPartOfStory(script)) {
                settled.put(script.id(), true);
                queue.removeIf(playback -> playback.script().id() == script.id());
            } else if (!settled.containsKey(script.id()) && !isUnfounded(script, view)) {
                boolean wanted = inRecording || !script.former().isNobody();
                boolean old = script.isFinished() && view.nowMs() - script.endedMs() > FRESH_MS;
                settled.put(script.id(), !wanted);
                if (wanted && !old && !isBystander()) {
                    queue.add(new Playback(script));
                }
            }
            if (script.isFinished() && !settled.get(script.id()) && !isQueued(script)) {
                conclude(script, false);
            }
        }
        while (queue.size() > QUEUE_MAX) {
            queue.remove(queue.get(0) == current ? 1 : 0);
        }
    }

    /**
     * Returns whether the script is a handover that would take the place of a failure's result. A restarted manager
     * causes one a few seconds after its return.
     */
    private boolean wouldCoverFailure(ElectionScript script) {
        if (!keepsUp || script.cause() != Cause.YIELDED) {
            return false;
        }
        boolean due = queue.stream()
                .map(Playback::script)
                .anyMatch(other -> other.cause().isFailure() && other.id() < script.id());
        return due
                || outcome != null
                        && outcome.script().cause().isFailure()
                        && (lastMs - concludedMs < READING_MS
                                || script.nominees().contains(outcome.script().former()));
    }

    /** A node that rejoins may call an election although the leader serves and nobody suspects it. */
    private static boolean isUnfounded(ElectionScript script, ClusterView view) {
        Role office = script.isOfRing() ? Role.INM : Role.ACTIVE;
        return !script.isFinished()
                && script.cause() == Cause.UNKNOWN
                && view.nodes().stream()
                        .noneMatch(node ->
                                node.role() == office && script.nominees().contains(node.uid()))
                && view.node(script.former())
                        .filter(former -> former.health() == NodeHealth.ALIVE
                                && former.role().leads())
                        .isPresent();
    }

    /** Returns whether the script would be shown in place of the election that the user asked for. */
    private boolean isInTheWay(ElectionScript script, ClusterView view) {
        return focus != null
                && script.group() != focus.account().group()
                && (view.nowMs() <= focus.atMs() || !settled.containsKey(script.id()) && began(script) <= focus.atMs());
    }

    private boolean isPartOfStory(ElectionScript script) {
        return told != null
                && told.script().election() != null
                && told.script().election().isOf(script);
    }

    private static long began(ElectionScript script) {
        return script.steps().get(0).atMs();
    }

    private boolean isQueued(ElectionScript script) {
        return queue.stream().anyMatch(playback -> playback.script().id() == script.id());
    }

    private void conclude(ElectionScript script, boolean wasPlayed) {
        settled.put(script.id(), true);
        // Steps end on their own result, even if another group's election was over later.

        if (outcome == null
                || script.endedMs() >= outcome.script().endedMs()
                || wasPlayed && script.group() != outcome.script().group()) {
            outcome = new Outcome(script, instants.atEnd(script).orElse(latest));
            concludedMs = lastMs;
        }
    }

    /** Keeps the current election on show, unless it has stalled and another one has steps to show. */
    private void choose() {
        if (isRequested()) {
            return;
        }
        if (!queue.contains(current)) {
            current = queue.isEmpty() ? null : queue.get(0);
            playing = true;
        }
        if (current != null && current.isStalled()) {
            current = queue.stream()
                    .filter(other -> !other.isStalled())
                    .findFirst()
                    .orElse(current);
        }
    }

    /** Returns the cluster at the instant of the current step. A stalled election has caught up with the present. */
    private ClusterView instant() {
        return current.isStalled()
                ? latest
                : instants.at(current.script(), current.index()).orElse(repeated == null ? latest : repeated.view());
    }

    /** Returns the latest view, or the cluster as it was at the current step. */
    ClusterView presented() {
        if (current == null) {
            return told == null ? latest : StoryProjection.at(told, still ? 1 : told.motion());
        }
        ClusterView instant = instant();
        if (seated != current || current.isStalled()) {
            seated = current;
            seats = instant.nodes().stream().map(NodeView::uid).toList();
        }
        ClusterView view = Projection.held(instant, seats, latest.elections(), current.script());
        // The earliest election comes last, because its previous leader is the one to show.
        for (int i = queue.size() - 1; i >= 0 && repeated == null; i--) {
            ElectionScript other = queue.get(i).script();
            boolean begun = instants.at(other, 0).orElse(latest).nowMs() <= instant.nowMs();
            long agoMs = instant.nowMs() - other.endedMs();
            boolean simultaneous = begun && other.isFinished() && agoMs >= 0 && agoMs <= SIMULTANEOUS_MS;
            if (queue.get(i) != current && simultaneous) {
                view = Projection.before(view, instants.before(other), other);
            }
        }
        return Projection.at(view, instants.before(current.script()), current, still ? 1 : current.motion());
    }

    Optional<Playback> current() {
        return Optional.ofNullable(current);
    }

    /** Returns the story on show, unless that is an election. */
    Optional<StepCursor<Story>> told() {
        return Optional.ofNullable(told);
    }

    /** Returns whether the user has asked for what is on show. */
    boolean isRequested() {
        return repeated != null || told != null;
    }

    /** Returns the position in whatever is on show, or null. */
    private StepCursor<?> cursor() {
        return told == null ? current : told;
    }

    /** Returns the election whose result is due, until it is dismissed or replaced. */
    Optional<Outcome> outcome() {
        return Optional.ofNullable(outcome);
    }

    /** Returns the node to which the manager on the result card has handed over since. */
    Optional<Uid> successor() {
        return outcome().map(Outcome::script).flatMap(shown -> latest.elections().scripts().stream()
                .filter(later -> later.cause() == Cause.YIELDED && later.isFinished() && later.id() > shown.id())
                .filter(later ->
                        later.group() == shown.group() && later.former().equals(shown.leader()))
                .map(ElectionScript::leader)
                .filter(leader -> !leader.equals(shown.leader()))
                .findFirst());
    }

    ClusterView latest() {
        return latest;
    }

    /** Returns whether steps are still to be shown. An election that has stalled has none. */
    boolean isPresenting() {
        return cursor() != null && !cursor().isStalled();
    }

    boolean isPlaying() {
        return playing;
    }

    void play(boolean on) {
        playing = on;
    }

    Pace pace() {
        return pace;
    }

    void pace(Pace newPace) {
        pace = newPace;
    }

    /**
     * Sets whether the views come from a recording. There the user can jump ahead, and may want to see the elections
     * that replace nobody, as when a cluster or an auction starts.
     */
    void inRecording(boolean on) {
        inRecording = on;
    }

    /** Sets whether the steps hurry, and waiting elections are cut to their last step, to get back to the present. */
    void keepUp(boolean on) {
        keepsUp = on;
    }

    /** Leaves out the elections of other groups that begin before this one ends. With null, all are shown. */
    void focusOn(Election election) {
        focus = election;
    }

    /** Shows each step's end at once, for users who prefer reduced motion. */
    void reduceMotion(boolean reduced) {
        still = reduced;
    }

    /** Shows the next step and pauses there. The step after the last is the result. */
    void forward() {
        if (cursor() != null && cursor().hasNext()) {
            playing = false;
            cursor().goTo(cursor().index() + 1);
        } else if (cursor() != null && cursor().script().isFinished()) {
            skip();
        }
    }

    /** Shows the previous step and pauses there. */
    void back() {
        if (cursor() != null) {
            playing = false;
            cursor().back();
        }
    }

    /** Shows the first step of a stage, if the script has one, and pauses there. */
    void goTo(Stage stage) {
        for (int i = 0; cursor() != null && i < cursor().script().steps().size(); i++) {
            if (cursor().script().steps().get(i).stage() == stage) {
                playing = false;
                cursor().goTo(i);
                return;
            }
        }
    }

    /** Ends the current election's steps. Its result follows once it has one. */
    void skip() {
        end(true);
    }

    private void end(boolean wasPlayed) {
        if (cursor() == null) {
            return;
        }
        queue.remove(current);
        if (!isRequested() && current.script().isFinished()) {
            conclude(current.script(), wasPlayed);
        }
        current = null;
        repeated = null;
        told = null;
        choose();
    }

    /** Ends the steps of all elections that are on show or waiting. */
    void skipAll() {
        while (cursor() != null) {
            end(false);
        }
    }

    /** Plays the election of the result card again. */
    void repeat() {
        outcome().map(Outcome::script).ifPresent(this::repeat);
    }

    /** Plays a finished election on the cluster as it was then, and ends on its result card. */
    void repeat(ElectionScript script) {
        repeated = outcome()
                .filter(shown -> shown.script().id() == script.id())
                .orElse(new Outcome(script, instants.atEnd(script).orElse(latest)));
        outcome = repeated;
        concludedMs = lastMs;
        settled.put(script.id(), true);
        queue.removeIf(playback -> playback.script().id() == script.id());
        current = new Playback(script);
        told = null;
        playing = true;
    }

    /** Plays a story in place of whatever is on show. An election that it interrupts continues afterwards. */
    void tell(Story story) {
        told = new StepCursor<>(story);
        current = null;
        repeated = null;
        playing = true;
    }

    /** Returns for how long the result has been due. */
    long outcomeAgeMs() {
        return lastMs - concludedMs;
    }

    void dismissOutcome() {
        outcome = null;
    }

    /** Forgets all elections. The pace stays. */
    void reset() {
        instants.clear();
        queue.clear();
        settled.clear();
        current = null;
        outcome = null;
        repeated = null;
        told = null;
        ownFaultUntilMs = Long.MIN_VALUE;
        latest = ClusterView.EMPTY;
    }
}
