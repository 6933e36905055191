package org.gavel.desktop.screens.election;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.TokenView;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.ElectionsView;
import org.gavel.desktop.model.election.Exchange;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Step;
import org.gavel.desktop.model.election.Step.Cast;
import org.gavel.desktop.model.faults.Spares;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.Beliefs;
import org.gavel.protocol.monitor.DownCause;

/**
 * Takes the consequences of one election out of a view, so that nothing runs ahead of the step on show. The view is
 * that of the step's own instant, but a whole election can happen between two views.
 */
final class Projection {
    private final ClusterView view;
    /** The cluster just before the election ended. */
    private final ClusterView origin;

    private final ElectionScript script;
    private final Stage stage;
    private final Cast cast;
    /** Whether the step is the best knowledge of the present, because the election has stalled. */
    private final boolean caughtUp;

    private Projection(
            ClusterView view, ClusterView origin, ElectionScript script, Stage stage, Cast cast, boolean caughtUp) {
        this.view = view;
        // A step from an earlier attempt must not show the roles that nodes have taken since.
        this.origin = origin.nowMs() > view.nowMs() ? view : origin;
        this.script = script;
        this.stage = stage;
        this.cast = cast;
        this.caughtUp = caughtUp;
    }

    /**
     * Returns an earlier view with its nodes in the given seats.
     *
     * @param known the elections as they are known now, since a summary follows its election
     */
    static ClusterView held(ClusterView instant, List<Uid> seats, ElectionsView known, ElectionScript script) {
        List<Election> past = known.all().stream()
                .filter(election -> election.atMs() <= instant.nowMs() || election.isOf(script))
                .toList();
        return instant.with(seated(instant, seats), new ElectionsView(past, known.scripts(), ElectionScene.NONE));
    }

    /** Returns the view's nodes in the order of these seats, and any others after them. */
    static List<NodeView> seated(ClusterView view, List<Uid> seats) {
        return view.nodes().stream()
                .sorted(Comparator.comparingInt(
                        node -> seats.contains(node.uid()) ? seats.indexOf(node.uid()) : seats.size()))
                .toList();
    }

    /** Returns the view as it is before an election that waits for its turn. */
    static ClusterView before(ClusterView view, ClusterView origin, ElectionScript script) {
        Projection projection = new Projection(view, origin, script, Stage.CRASH, Cast.NONE, false);
        return projection.project(
                projection.nodes(), view.tokens(), view.elections().scene());
    }

    /**
     * Returns the view as it is in the playback's step.
     *
     * @param motion how much of the step's motion is done, from 0 to 1
     */
    static ClusterView at(ClusterView view, ClusterView origin, Playback playback, double motion) {
        Projection projection = new Projection(
                view.in(playback.script().auctionId()),
                origin.in(playback.script().auctionId()),
                playback.script(),
                playback.step().stage(),
                playback.step().cast(),
                playback.isStalled());
        List<TokenView> tokens = playback.isStalled() ? List.of() : tokens(playback.step(), motion);
        List<NodeView> nodes = projection.nodes();
        return projection.project(nodes, tokens, projection.scene(nodes, TokenWay.of(playback)));
    }

    /** Returns the step's messages where they are when this much of its motion is done. */
    static List<TokenView> tokens(Step step, double motion) {
        return step.flights().stream()
                .filter(flight -> flight.isVisibleAt(motion))
                .map(flight -> token(flight, flight.progressAt(motion)))
                .toList();
    }

    private static TokenView token(Flight flight, double progress) {
        boolean arrived = progress >= 1;
        return new TokenView(
                flight.id(),
                flight.kind(),
                flight.candidate(),
                flight.from(),
                flight.to(),
                progress,
                arrived ? flight.fate() : Flight.Fate.PASSED,
                arrived ? flight.comparison() : "");
    }

    private ClusterView project(List<NodeView> nodes, List<TokenView> tokens, ElectionScene scene) {
        ElectionsView elections = view.elections();
        return new ClusterView(
                view.nowMs(),
                view.connection(),
                nodes,
                view.groups().stream().map(group -> group(group, nodes)).toList(),
                leaders(nodes),
                view.viewId(),
                (int) nodes.stream().filter(node -> node.health().isLiving()).count(),
                view.sides(),
                view.banners(),
                tokens,
                new ElectionsView(
                        elections.all().stream()
                                .filter(election -> isDecided() || !election.isOf(script))
                                .toList(),
                        elections.scripts(),
                        scene),
                null,
                "",
                view.feedAgeMs(),
                view.eventsPerS(),
                view.eventsDropped(),
                view.market(),
                view.power(),
                new StepAccounts(view.with(nodes, elections), script, isDecided()).project(origin.accounts()),
                view.episodes());
    }

    private boolean isDecided() {
        return stage == Stage.LEADER;
    }

    private boolean isBeforeTokens() {
        return stage.compareTo(Stage.TOKENS) < 0;
    }

    // ---------------------------------------------------------------- nodes

    private List<NodeView> nodes() {
        return view.nodes().stream().map(this::trusted).map(this::node).toList();
    }

    /** A new leader was running throughout its election, and a late view may hold a suspicion from after it. */
    private NodeView trusted(NodeView node) {
        boolean isWinner = node.uid().equals(script.leader()) && (isDecided() || !script.isReElection());
        return isWinner && node.health() == NodeHealth.SUSPECTED
                ? node.with(node.role(), node.auctionId(), NodeHealth.ALIVE, false)
                : node;
    }

    private NodeView node(NodeView node) {
        Uid uid = node.uid();
        boolean candidate = cast.candidates().contains(uid) && node.health().isLiving();
        boolean inGroup = script.isOfRing() || node.auctionId().equals(script.auctionId());
        if (isDecided() && uid.equals(script.leader()) && inGroup) {
            // The statuses may lag behind the events.
            return node.with(leaderRole(), node.auctionId(), node.health(), false);
        } else if (uid.equals(script.former()) && isBeforeTokens() && !caughtUp) {
            return former(node);
        } else if (isWinnerTooEarly(node)) {
            return asBefore(node, candidate)
                    .orElse(node.with(roleBefore(node), node.auctionId(), node.health(), candidate));
        } else if (uid.equals(script.former())
                && (script.isFinished() || script.cause() == Cause.ENDED && node.health() != NodeHealth.ALIVE)
                && !cast.candidates().contains(uid)) {
            return former(node);
        } else if (isReplacement(node)) {
            return asBefore(node, false).orElse(node.with(Role.IDLE, "", node.health(), false));
        }
        return node.with(node.role(), node.auctionId(), node.health(), candidate);
    }

    /** A leader that is elected again may have led all along. */
    private boolean isWinnerTooEarly(NodeView node) {
        return script.nominees().contains(node.uid())
                && !isDecided()
                && node.role() == leaderRole()
                && !(node.uid().equals(script.former()) && hadRole(node, leaderRole()));
    }

    /**
     * Returns the node with the duty that it had before the election ended, if that was seen and was not this office.
     */
    private Optional<NodeView> asBefore(NodeView node, boolean candidate) {
        return origin.node(node.uid())
                .filter(was -> was.health().isLiving() && was.role() != leaderRole())
                .map(was -> node.with(was.role(), was.auctionId(), node.health(), candidate));
    }

    private boolean hadRole(NodeView node, Role role) {
        return origin.node(node.uid()).filter(was -> was.role() == role).isPresent();
    }

    /** Returns the previous leader, which may have restarted or rejoined since. */
    private NodeView former(NodeView node) {
        NodeHealth health = node.health();
        boolean restarted =
                script.candidates().contains(node.uid()) || health == NodeHealth.ALIVE && node.role() != leaderRole();
        if (script.cause() == Cause.ENDED && (isBeforeTokens() || !restarted)) {
            health = NodeHealth.DEAD;
        } else if (script.cause() == Cause.SILENT && isBeforeTokens() && !caughtUp) {
            health = stage == Stage.CRASH ? NodeHealth.LATE : NodeHealth.SUSPECTED;
        } else if (script.cause() == Cause.UNKNOWN
                && isBeforeTokens()
                && node.role() != leaderRole()
                && health == NodeHealth.ALIVE) {
            return node;
        }
        if (health.isLiving() && !isBeforeTokens() && isCutOff(node)) {
            health = NodeHealth.SUSPECTED;
        } else if (health.isLiving() && !isBeforeTokens() && !leadsMeanwhile(node)) {
            Role deposed = script.isOfRing() ? roleBefore(node) : Role.FORMER;
            return node.with(node.role() == leaderRole() ? deposed : node.role(), node.auctionId(), health, false);
        }
        NodeView shown = script.shutDown() && !health.isLiving() ? node.downBy(DownCause.SHUT_DOWN) : node;
        return shown.with(leaderRole(), script.isOfRing() ? node.auctionId() : script.auctionId(), health, false);
    }

    /** A leader beyond a partition does not know that it is being replaced. */
    private boolean isCutOff(NodeView node) {
        return script.cause() == Cause.SILENT && node.role() == leaderRole();
    }

    /** A leader stays out of an election that others have begun, and keeps its role until the winner takes it. */
    private boolean leadsMeanwhile(NodeView node) {
        return script.cause() != Cause.YIELDED
                && script.cause() != Cause.ENDED
                && !isDecided()
                && node.role() == leaderRole();
    }

    private Role leaderRole() {
        return script.isOfRing() ? Role.INM : Role.ACTIVE;
    }

    /** A node that has just restarted has no duty yet, even if it still has the log of an auction. */
    private Role roleBefore(NodeView leader) {
        boolean restarted = origin.node(leader.uid())
                .filter(was -> !was.health().isLiving())
                .isPresent();
        return restarted || leader.auctionId().isEmpty() ? Role.IDLE : Role.FOLLOWER;
    }

    /** Returns whether the node has joined the auction since the election, in place of the previous auctioneer. */
    private boolean isReplacement(NodeView node) {
        return !script.isOfRing()
                && script.isFinished()
                && !script.candidates().isEmpty()
                && !script.auctionId().isEmpty()
                && node.auctionId().equals(script.auctionId())
                && view.nowMs() > origin.nowMs()
                && origin.node(node.uid())
                        .filter(was -> was.auctionId().equals(script.auctionId()))
                        .isEmpty()
                && node.health().isLiving()
                && !script.candidates().contains(node.uid())
                && !script.relays().contains(node.uid())
                && !node.uid().equals(script.former());
    }

    // ---------------------------------------------------------------- groups and header

    private GroupView group(GroupView group, List<NodeView> nodes) {
        boolean concerned = !script.isOfRing()
                && group.auctionId().equals(script.auctionId())
                && (group.members().contains(script.former())
                        || group.members().stream().anyMatch(script.nominees()::contains));
        if (!concerned) {
            return group;
        }
        List<NodeView> members = nodes.stream()
                .filter(node -> node.auctionId().equals(group.auctionId()))
                .filter(node ->
                        group.members().contains(node.uid()) || node.uid().equals(script.former()))
                .toList();
        Uid active = members.stream()
                .filter(node -> node.role() == Role.ACTIVE && node.health().isLiving())
                .map(NodeView::uid)
                .findFirst()
                .orElse(Uid.NOBODY);
        long followers = members.stream()
                .filter(node -> node.role() == Role.FOLLOWER && node.health().isLiving())
                .count();
        return new GroupView(
                group.auctionId(),
                members.stream().map(NodeView::uid).toList(),
                active,
                active.isNobody() || script.isFinished() && !isDecided(),
                (int) followers,
                script.isFinished() ? "" : group.notice(),
                group.priceCents(),
                group.bids());
    }

    private Beliefs leaders(List<NodeView> nodes) {
        if (!script.isOfRing()) {
            return view.leaders();
        }
        Set<Uid> changing = new HashSet<>(script.nominees());
        changing.add(script.former());
        Uid shown = isDecided()
                ? script.leader()
                : nodes.stream()
                        .filter(node -> node.uid().equals(script.former()))
                        .filter(node -> node.role() == Role.INM && node.health().isLiving())
                        .map(NodeView::uid)
                        .findFirst()
                        .orElse(Uid.NOBODY);
        return view.leaders().replacing(changing, shown);
    }

    // ---------------------------------------------------------------- notes

    private ElectionScene scene(List<NodeView> nodes, TokenWay way) {
        Map<Uid, String> notes = new HashMap<>();
        if (stage == Stage.TOKENS && !cast.candidates().isEmpty()) {
            nodes.stream()
                    .filter(node ->
                            node.health().isLiving() && !cast.candidates().contains(node.uid()))
                    .forEach(node -> notes.put(node.uid(), whyNoCandidate(node)));
            way.forwarders().forEach(node -> notes.put(node, "only forwards"));
            notes.values().removeIf(String::isEmpty);
        }
        notes.putAll(cast.notes());
        nodes.stream().filter(node -> !node.health().isLiving()).forEach(node -> notes.remove(node.uid()));
        String headline = isDecided()
                ? (script.isReElection() ? "Re-elected " : "New ") + script.office()
                : script.isOfRing() ? "Electing a manager" : "Electing an auctioneer";
        return new ElectionScene(
                headline,
                script.auctionId(),
                notes,
                stage == Stage.SUSPECTED && !script.shutDown() ? script.former() : Uid.NOBODY,
                !caughtUp,
                way.legs(),
                Exchange.NONE);
    }

    /** Returns the reason from the protocol's rule (protocol.md section 6), or nothing if it is not known. */
    private String whyNoCandidate(NodeView node) {
        if (script.isOfRing()) {
            return node.auctionId().isEmpty() ? "" : "busy, not a candidate";
        }
        if (!node.auctionId().equals(script.auctionId())) {
            return "not in this auction";
        }
        return Spares.includes(node, origin) ? "does not vote" : "";
    }
}
