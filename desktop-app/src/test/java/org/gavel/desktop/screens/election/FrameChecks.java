package org.gavel.desktop.screens.election;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.Successors;
import org.gavel.desktop.model.TokenView;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.screens.election.SimulationTruth.Instant;
import org.gavel.desktop.screens.ring.Arrows;
import org.gavel.desktop.shell.Pump;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;

/** Compares the nodes and arrows of each frame with the simulation at the instant that the frame shows. */
final class FrameChecks {
    /** The app notices a silent failure after two missed heartbeats. */
    static final long NOTICE_MS = 4_500;

    /** A running node reports a change at once, or with its next heartbeat. */
    private static final long REPORT_MS = 2_500;

    /** The failure detector has suspected a silent node and reached its verdict within this time. */
    static final long VERDICT_MS = 8_000;

    private static final long DOUBT_MS = 1_000;

    private final SimulationTruth truth;
    private final StoryPlayer player;
    private final Consumer<String> complain;
    private final Map<Uid, Long> doubtedMs = new HashMap<>();
    private Playback seated;
    private List<Uid> seats;

    FrameChecks(SimulationTruth truth, StoryPlayer player, Consumer<String> complain) {
        this.truth = truth;
        this.player = player;
        this.complain = complain;
    }

    void check(ClusterView shown) {
        checkSeats(shown);
        for (NodeView node : shown.nodes()) {
            Kind kind = Kind.of(node, shown);
            if (kind != Kind.SUSPECTED) {
                doubtedMs.remove(node.uid());
            }
            if (!wasTrue(kind, node, shown.nowMs())) {
                complain.accept(node.name() + " is wrongly shown as " + kind + " (" + node.role() + ")");
            }
            if (!node.health().isLiving()
                    && !shown.elections().scene().note(node.uid()).isEmpty()) {
                complain.accept(node.name() + " is dead but takes part");
            }
        }
        if (!truth.wasUnheard(node -> true, shown.nowMs() - VERDICT_MS, shown.nowMs())) {
            checkArrows(shown);
        }
        List<Uid> tokens = shown.tokens().stream()
                .filter(token ->
                        token.kind() == Flight.Kind.TOKEN && !token.candidate().isNobody())
                .map(TokenView::candidate)
                .toList();
        if (Set.copyOf(tokens).size() < tokens.size()) {
            complain.accept("a token is drawn in two places");
        }
    }

    private void checkSeats(ClusterView shown) {
        List<Uid> order = shown.nodes().stream().map(NodeView::uid).toList();
        Playback playing = player.isPresenting() ? player.current().orElseThrow() : null;
        if (playing != null && playing == seated && !order.equals(seats)) {
            complain.accept("a node moves during an election");
        }
        if (!order.containsAll(truth.at(shown.nowMs()).running().keySet())) {
            complain.accept("a running node is missing");
        }
        seated = playing;
        seats = order;
    }

    private boolean wasTrue(Kind kind, NodeView node, long atMs) {
        Uid uid = node.uid();
        if (truth.wasUnheard(uid::equals, atMs - VERDICT_MS, atMs)) {
            return isFairGuess(kind, node, atMs);
        }
        return switch (kind) {
            case CRASHED, OFF -> truth.ever(atMs - REPORT_MS, atMs, then -> !then.runs(uid));
            case STARTING -> truth.ever(atMs - NOTICE_MS, atMs, then -> !then.isMember(uid));
            case UNKNOWN -> truth.ever(atMs - NOTICE_MS, atMs, then -> !then.runs(uid));
            case SUSPECTED ->
                truth.ever(atMs - VERDICT_MS, atMs, then -> isUnreachable(uid, then))
                        || truth.wasSuspectedWithReason(uid, atMs - DOUBT_MS, atMs)
                        || isAccusedInStep(uid, atMs)
                        || isBriefDoubt(uid, atMs)
                        || truth.ever(
                                atMs - VERDICT_MS, atMs, then -> !then.fault().clean());
            case MANAGER, AUCTIONEER, FOLLOWER, IDLE, CANDIDATE -> hadRole(node, atMs);
        };
    }

    /** The app may doubt a node that it does not hear. It must not invent a crash, or keep up a role for long. */
    private boolean isFairGuess(Kind kind, NodeView node, long atMs) {
        return switch (kind) {
            case CRASHED, OFF ->
                node.cause() == DownCause.SILENT
                        || truth.ever(atMs - node.seenMsAgo() - REPORT_MS, atMs, then -> !then.runs(node.uid()));
            case STARTING, UNKNOWN, SUSPECTED -> true;
            case MANAGER, AUCTIONEER, FOLLOWER, IDLE, CANDIDATE ->
                hadRole(node, atMs) || hadRole(node, atMs - REPORT_MS);
        };
    }

    /** The smaller side of a partition suspects the larger one too, but that is no reason to mark the larger one. */
    private static boolean isUnreachable(Uid node, Instant then) {
        long apart = then.running().keySet().stream()
                .filter(other -> then.separates(node, other))
                .count();
        return !then.isMember(node) || 2 * apart >= then.running().size();
    }

    /** The steps of an election show the suspicion that began it, on whichever side that was. */
    private boolean isAccusedInStep(Uid node, long atMs) {
        return isFormerInStep(node, Cause.SILENT)
                && truth.ever(atMs - VERDICT_MS, atMs, then -> !then.cutOff().isEmpty());
    }

    private boolean isFormerInStep(Uid node, Cause cause) {
        return player.current()
                .map(Playback::script)
                .filter(script -> script.former().equals(node) && script.cause() == cause)
                .isPresent();
    }

    /** The app learns which side is the larger one from missed heartbeats, and from statuses that come one by one. */
    private boolean isBriefDoubt(Uid node, long atMs) {
        boolean justSplit = truth.ever(
                        atMs - NOTICE_MS, atMs, then -> then.cutOff().isEmpty())
                && truth.ever(atMs - NOTICE_MS, atMs, then -> !then.cutOff().isEmpty());
        return justSplit
                || truth.ever(atMs - VERDICT_MS, atMs, then -> !then.cutOff().isEmpty())
                        && atMs - doubtedMs.computeIfAbsent(node, uid -> atMs) <= DOUBT_MS;
    }

    private boolean hadRole(NodeView node, long atMs) {
        Uid uid = node.uid();
        Role role = node.role() == Role.FORMER ? Role.ACTIVE : node.role();
        long fromMs = atMs - (truth.ever(atMs - NOTICE_MS, atMs, then -> !then.runs(uid)) ? NOTICE_MS : REPORT_MS);
        // A manager that steps down keeps the title in its status until it has a successor.
        boolean yielded = isFormerInStep(uid, Cause.YIELDED);
        return truth.ever(fromMs, atMs, then -> then.has(uid, role) || yielded && then.has(uid, Role.INM))
                || role == Role.FOLLOWER
                        && player.isPresenting()
                        && truth.ever(fromMs, atMs, then -> then.isFollower(uid))
                || role.leads()
                        && truth.terms().stream()
                                .anyMatch(term -> term.leader().equals(uid)
                                        && (term.group() == Links.RING_GROUP) == (role == Role.INM)
                                        && term.atMs() >= fromMs
                                        && term.atMs() <= atMs + Pump.PERIOD_MS);
    }

    private void checkArrows(ClusterView shown) {
        long atMs = shown.nowMs();
        Map<Uid, Uid> drawn = new HashMap<>();
        Set<Integer> outside = Arrows.outside(shown);
        Successors successors = Successors.of(
                shown.nodes(), node -> outside.contains(seats.indexOf(node.uid())), NodeStatus::successor);
        for (Arrows.Arrow arrow : Arrows.of(shown)) {
            Uid from = seats.get(arrow.from());
            Uid to = seats.get(arrow.to());
            drawn.put(from, to);
            if (outside.contains(arrow.from()) || outside.contains(arrow.to())) {
                complain.accept("an arrow leaves the circle");
            }
            List<String> ownRing = successors.from(from.toString());
            for (int seat = (arrow.from() + 1) % seats.size(); seat != arrow.to(); seat = (seat + 1) % seats.size()) {
                if (!outside.contains(seat) && ownRing.contains(seats.get(seat).toString())) {
                    complain.accept("an arrow passes a node of its own ring");
                }
            }
            // A silent node keeps its arrow until the verdict on it.
            long ageMs =
                    shown.node(from).orElseThrow().health() == NodeHealth.ALIVE ? NOTICE_MS : NOTICE_MS + VERDICT_MS;
            if (!truth.ever(atMs - ageMs, atMs, then -> leadsTo(from, to, then, shown))) {
                complain.accept("the arrow from " + shown.nameOf(from) + " does not point to its successor");
            }
        }
        Map<Uid, Uid> rings = ringsAtRest(atMs);
        if (!rings.isEmpty() && !drawn.equals(rings)) {
            complain.accept("the arrows are not the successors");
        }
    }

    /** Returns whether the one node's successor is the other, or a failed node that the arrow may pass. */
    private boolean leadsTo(Uid from, Uid to, Instant then, ClusterView shown) {
        if (!then.isMember(from)) {
            return false;
        }
        Uid next = then.running().get(from).successor();
        return next.equals(to) || truth.ever(shown.nowMs() - NOTICE_MS, shown.nowMs(), when -> !when.isMember(next));
    }

    /** Returns each node's successor if the nodes have formed closed rings and come to rest, and otherwise nothing. */
    private Map<Uid, Uid> ringsAtRest(long atMs) {
        Map<Uid, Uid> successors = new HashMap<>();
        truth.at(atMs).running().forEach((uid, state) -> successors.put(uid, state.successor()));
        if (!truth.isSteady(atMs - NOTICE_MS, atMs)
                || !new HashSet<>(successors.values()).equals(successors.keySet())) {
            return Map.of();
        }
        successors.entrySet().removeIf(link -> link.getKey().equals(link.getValue()));
        return successors;
    }
}
