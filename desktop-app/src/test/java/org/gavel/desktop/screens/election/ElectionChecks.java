package org.gavel.desktop.screens.election;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.screens.election.SimulationTruth.Term;
import org.gavel.desktop.shell.Pump;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.HigherIds;
import org.gavel.protocol.heartbeat.HeartbeatSettings;
import org.gavel.protocol.identity.Uid;

/** Compares the steps and result cards that the player shows with the changes of leader in the simulation. */
final class ElectionChecks {
    /** The ring is never further behind the present than this while it plays. */
    static final long BEHIND_MAX_MS = 40_000;

    private final SimulationTruth truth;
    private final StoryPlayer player;
    private final Consumer<String> complain;
    private final Set<Term> presented = new HashSet<>();
    private final Set<Long> timed = new HashSet<>();

    ElectionChecks(SimulationTruth truth, StoryPlayer player, Consumer<String> complain) {
        this.truth = truth;
        this.player = player;
        this.complain = complain;
    }

    void check(ClusterView shown, ClusterView live) {
        if (live.nowMs() - shown.nowMs() > BEHIND_MAX_MS) {
            complain.accept("the ring hides the present");
        }
        player.current()
                .filter(playback -> playback.step().stage() == Stage.LEADER)
                .flatMap(playback -> termOf(playback.script()))
                .ifPresent(presented::add);
        player.outcome().ifPresent(outcome -> termOf(outcome.script()).ifPresent(term -> {
            presented.add(term);
            checkCard(outcome, term, live);
        }));
        if (!player.isPresenting()) {
            checkNothingIsLeftOut(live.nowMs());
        }
    }

    private Optional<Term> termOf(ElectionScript script) {
        Optional<Term> term = truth.term(script.group(), script.leader(), script.endedMs())
                .filter(found -> found.atMs() == script.endedMs());
        if (term.isEmpty()) {
            complain.accept("an election is shown whose winner did not begin to serve then");
        }
        return term;
    }

    /**
     * Once the player has caught up, it has shown each change of leader. One may give way to a later one, or to a
     * failure of all nodes of its group.
     */
    private void checkNothingIsLeftOut(long nowMs) {
        for (Term term : truth.terms()) {
            if (!presented.contains(term)
                    && isFailover(term, nowMs)
                    && !isHandOverBehindCard(term)
                    && !wasMissed(term)
                    && presented.stream().noneMatch(later -> later.atMs() >= term.atMs())) {
                complain.accept("a new leader got neither steps nor a card");
            }
        }
    }

    private boolean isHandOverBehindCard(Term term) {
        return player.outcome().isPresent()
                && player.latest().elections().scripts().stream()
                        .anyMatch(script -> script.cause() == Cause.YIELDED && script.endedMs() == term.atMs());
    }

    /** Returns whether the leader began to serve where the app could not hear it. */
    private boolean wasMissed(Term term) {
        return truth.wasUnheard(term.leader()::equals, term.atMs(), term.atMs());
    }

    private boolean isFailover(Term term, long nowMs) {
        if (term.former().isNobody() || term.former().equals(term.leader())) {
            return false;
        }
        long formerMs = truth.term(term.group(), term.former(), term.atMs())
                .orElseThrow()
                .atMs();
        return !truth.ever(formerMs, nowMs, then -> then.running().isEmpty());
    }

    private void checkCard(StoryPlayer.Outcome outcome, Term term, ClusterView live) {
        ElectionScript script = outcome.script();
        Optional<Election> summary = live.elections().of(script);
        if (summary.isEmpty() && live.nowMs() - term.atMs() > FrameChecks.NOTICE_MS) {
            complain.accept("a card has no figures");
        }
        if (summary.isEmpty() || !timed.add(script.id())) {
            return;
        }
        ResultModel card = ResultModel.of(script, outcome.view(), summary, "");
        if (!script.former().equals(term.former())) {
            complain.accept("the former leader is wrong: " + card);
            return;
        }
        if (script.nomination() != null) {
            List<Uid> drawn = outcome.view().nodes().stream().map(NodeView::uid).toList();
            checkHigherIds(truth, term, script.cause(), outcome.view().higherIds(script), drawn, complain);
        }
        if (card.headline().contains("re-elected") != term.leader().equals(term.former())) {
            complain.accept("a re-election is confused: " + card);
        }
        long formerMs = truth.term(term.group(), term.former(), term.atMs() - 1)
                .orElseThrow()
                .atMs();
        if (card.headline().contains("crashed")
                && !truth.ever(formerMs, term.atMs(), then -> !then.runs(term.former()))) {
            complain.accept("a crash is invented: " + card);
        }
        if (card.headline().contains("stopped responding")
                && !truth.ever(
                        formerMs,
                        term.atMs(),
                        then -> !then.runs(term.former()) || !then.cutOff().isEmpty())) {
            complain.accept("a silence is invented: " + card);
        }
        card.figures().stream()
                .filter(figure -> figure.label().equals("to take over"))
                .forEach(figure ->
                        checkDuration(figure.value(), summary.get().account().cause(), term, formerMs));
    }

    /** Checks that each of the nodes with a higher ID than the winner's has a reason, and that no reason is false. */
    static void checkHigherIds(
            SimulationTruth truth,
            Term term,
            Cause cause,
            HigherIds higher,
            List<Uid> nodes,
            Consumer<String> complain) {
        for (Uid node : nodes) {
            if (node.compareTo(term.leader()) > 0
                    && !higher.reasons().containsKey(node)
                    && !(cause.isFailure() && node.equals(term.former()))) {
                complain.accept("nothing says why " + node.shortForm() + " lost " + term);
            }
        }
        higher.reasons().forEach((node, reason) -> {
            Predicate<SimulationTruth.Instant> supports = then -> switch (reason) {
                case SPARE, BUSY -> !then.has(node, Role.IDLE);
                case DEAD, UNRETURNED, AHEAD, OUTSIDE_RING ->
                    !then.isMember(node) || !then.cutOff().isEmpty();
                case OUTSIDE_AUCTION ->
                    !then.has(node, Role.FOLLOWER) || !then.cutOff().isEmpty();
                case NO_CANDIDATE -> false;
            };
            // A role that began just before the term is first recorded with the next frame.
            if (!truth.ever(term.atMs() - FrameChecks.VERDICT_MS, term.atMs() + Pump.PERIOD_MS, supports)) {
                complain.accept(node.shortForm() + " is wrongly said to have lost as " + reason + " in " + term);
            }
        });
    }

    /** A failure's time runs from the first suspicion, which does not precede the trouble. */
    private void checkDuration(String told, Cause cause, Term term, long formerMs) {
        Uid former = term.former();
        String figure = told.replace("at least ", "");
        double number = Double.parseDouble(figure.substring(0, figure.indexOf(' ')));
        long roundingMs = figure.endsWith(" ms") ? 0 : 50;
        long shownMs = Math.round(figure.endsWith(" ms") ? number : number * 1_000);
        long troubledMs = cause == Cause.YIELDED
                ? formerMs
                : Math.max(
                        formerMs,
                        truth.lastHeld(
                                term.atMs(),
                                FrameChecks.NOTICE_MS,
                                then -> then.isMember(former) && then.cutOff().isEmpty()));
        // A leader that still led its own side of a partition, and then crashed, is timed from the crash.
        long goneMs = truth.since(
                term.atMs(),
                then -> then.isMember(term.leader())
                        && (!then.runs(former) || cause != Cause.ENDED && then.separates(former, term.leader())));
        long longestMs = term.atMs() - troubledMs + (cause.isFailure() ? HeartbeatSettings.DEFAULT.periodMs() : 0);
        long shortestMs = term.atMs() - Math.max(formerMs, goneMs) - FrameChecks.VERDICT_MS;
        if (shownMs > longestMs + roundingMs || shownMs < shortestMs - roundingMs) {
            complain.accept("a failover of " + shortestMs + " to " + longestMs + " ms is shown as " + figure);
        }
    }
}
