package org.gavel.protocol.membership;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.heartbeat.TwinCheck;
import org.gavel.protocol.heartbeat.TwinListener;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.StepTrace;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;

/**
 * Changes the ring's members, on the manager (protocol.md sections 4 and 8). A joining node receives the log as a
 * learner, and is admitted by the next view once it has caught up. {@link MemberRules} says who may join and who must
 * leave.
 */
public final class ManagerRole {
    /** Joins and deaths within this time make one view. */
    private static final long VIEW_BATCH_MS = 100;

    /** A roll call that finds no quorum starts again after this time, so that no answer counts for longer. */
    private static final long ROLL_CALL_MS = 1_000;

    /** This many nodes can catch up at once. Others have to ask again. */
    private static final int LEARNERS_MAX = 100;

    private enum Timer {
        VIEW,
        ROLL_CALL
    }

    private final NodeContext context;
    private final RingGroup<?> ring;
    private final ManagerDuties duties;
    private final MemberRules rules;
    private final Timers<Timer> timers;
    private final TwinCheck twins;
    private final OtherRings otherRings;
    private final BiConsumer<NodeRef, Boolean> onIncarnationReplaced;

    private final Map<Uid, Acceptor> learners = new LinkedHashMap<>();

    /** The learners that have caught up, and wait for the next view. */
    private final Map<Uid, Acceptor> ready = new LinkedHashMap<>();

    /** The members that have asked to join again with a new log, and so give up their places. */
    private final Set<Member> rejoining = new HashSet<>();

    /** The requests of nodes that have a member's ID, while that member is being probed. */
    private final Map<Uid, Message.JoinRequest> contested = new LinkedHashMap<>();

    private boolean serving;

    /**
     * Creates the role, which does nothing until {@link #start}.
     *
     * @param onIncarnationReplaced receives a member that a later incarnation replaces, and whether it is confirmed
     *     dead
     */
    ManagerRole(
            NodeContext context,
            RingGroup<?> ring,
            ManagerDuties duties,
            BiConsumer<NodeRef, Boolean> onIncarnationReplaced) {
        this.context = context;
        this.ring = ring;
        this.duties = duties;
        this.onIncarnationReplaced = onIncarnationReplaced;
        rules = duties.memberRules();
        timers = new Timers<>(context.host(), timer -> changeView());
        twins = new TwinCheck(context.self(), context.host(), context.links(), new Twins());
        otherRings = new OtherRings(context, ring);
    }

    public boolean isServing() {
        return serving;
    }

    public OtherRings otherRings() {
        return otherRings;
    }

    /** Proposes the first view of this node's epoch. */
    void start() {
        if (serving) {
            stop(); // This node has begun a new epoch itself. Waiting commands are lost, and their clients ask again.
        }
        serving = true;
        otherRings.begin();
        learners.clear();
        ready.clear();
        rejoining.clear();
        Member self = new Member(context.self(), ring.logId());
        if (ring.view() == null) {
            RingView first = RingView.founding(ring.foundation(), ring.group().epoch(), List.of(self), self.uid());
            ring.group().reconfigure(first.acceptors(), ViewPayload.write(first));
        } else {
            if (!ring.hasThisNode()) { // The inherited view lacks this node, or lists a log that it has lost.
                ring.view().member(self.uid()).ifPresent(rejoining::add);
                ready.put(self.uid(), self.acceptor());
            }
            changeView();
        }
        duties.start();
    }

    void stop() {
        serving = false;
        timers.cancelAll();
        learners.values().forEach(learner -> context.links().close(learner.node()));
        learners.clear();
        ready.clear();
        duties.stop();
    }

    void beat() {
        if (!serving || ring.view() == null) {
            return;
        }
        Message beat = heartbeat();
        otherMembers().forEach(node -> ring.links().sendUnreliable(node, Links.RING_GROUP, beat));
        otherRings.beat();
        duties.beat(this::reviewViewSoon);
    }

    /** The members that this manager still reaches can replace it only when they all know that it has no quorum. */
    void onPaused() {
        if (serving && ring.view() != null && ring.group().isPausedLeader()) {
            Message beat = heartbeat();
            otherMembers().filter(node -> !context.health().isDead(node)).forEach(node -> ring.links()
                    .sendThrice(node, Links.RING_GROUP, beat));
        }
    }

    private Stream<NodeRef> otherMembers() {
        return ring.view().nodes().stream().filter(node -> !context.isSelf(node));
    }

    private Message heartbeat() {
        ReplicatedGroup log = ring.group();
        return new Message.Heartbeat(
                ring.view().id(),
                log.epoch(),
                log.lastIndex(),
                log.committedIndex(),
                0,
                List.of(context.self().uid()),
                log.isPausedLeader());
    }

    // ---------------------------------------------------------------- joining nodes

    void onJoinRequest(Message.JoinRequest join) {
        NodeRef node = join.node();
        RingView view = ring.view();
        if (!serving || view == null || rules.isDraining() || !rules.admits(node)) {
            return;
        }
        Member member = view.member(node.uid()).orElse(null);
        boolean isRepeat = Stream.of(
                        member == null ? null : member.acceptor(), learners.get(node.uid()), ready.get(node.uid()))
                .anyMatch(known -> known != null && known.node().sameStart(node) && known.logId() == join.logId());
        if (isRepeat) {
            return;
        }
        if (member != null && !member.node().sameStart(node)) {
            onMembersId(member.node(), join);
            return;
        }
        if (member != null) {
            rejoining.add(member);
        }
        if (learners.size() < LEARNERS_MAX) {
            duties.nameRefusal(node)
                    .ifPresentOrElse(
                            reason -> refuse(node, new Message.Refused(Message.Refused.NAME_TAKEN, reason)),
                            () -> addLearner(join));
        }
    }

    /**
     * A later incarnation is a restart or a duplicate, and a probe of the member shows which (protocol.md section 1).
     */
    private void onMembersId(NodeRef member, Message.JoinRequest join) {
        if (context.isSelf(member) || member.incarnation() > join.node().incarnation()) {
            refuse(join.node(), Message.Refused.uidTaken(member));
        } else if (checkTwin(member, join.node())) {
            contested.put(member.uid(), join);
        }
    }

    private void refuse(NodeRef node, Message.Refused refusal) {
        context.links().sendUnreliable(node, Links.NODE_GROUP, refusal);
    }

    /** Probes the older of two incarnations. Returns false if no check can be started now. */
    boolean checkTwin(NodeRef older, NodeRef newer) {
        return twins.check(older, newer);
    }

    /** Returns true if the reply belongs to such a check. */
    boolean onProbeReply(Message.ProbeReply reply) {
        return twins.onReply(reply);
    }

    private final class Twins implements TwinListener {
        @Override
        public void onTwin(NodeRef older, NodeRef newer) {
            contested.remove(older.uid());
            refuse(newer, Message.Refused.uidTaken(older));
        }

        @Override
        public void onRestart(NodeRef older, NodeRef newer, boolean isConfirmedDead) {
            Message.JoinRequest join = contested.remove(older.uid());
            onIncarnationReplaced.accept(older, isConfirmedDead);
            if (serving && join != null && join.node().sameStart(newer) && learners.size() < LEARNERS_MAX) {
                addLearner(join);
            }
        }
    }

    private void addLearner(Message.JoinRequest join) {
        NodeRef node = join.node();
        context.trace(
                TraceProtocol.RING,
                TraceKind.LEARNER,
                Links.RING_GROUP,
                node.uid(),
                "sends the ring's log to the joining node " + node);
        learners.put(node.uid(), new Acceptor(node, join.logId()));
        ring.group().peerUp(node);
        ring.group().addLearner(node, join.logId());
    }

    void onCaughtUp(NodeRef node) {
        Acceptor learner = learners.remove(node.uid());
        if (serving && learner != null) {
            context.trace(() -> StepTrace.of(
                    TraceProtocol.RING, TraceKind.CAUGHT_UP, Links.RING_GROUP, node, node + " has the ring's log"));
            ready.put(node.uid(), learner);
            reviewViewSoon();
        }
    }

    /** Continues without the joining nodes, which did not get the last entries in time. They will ask again. */
    void onReconfigurationFailed() {
        ready.keySet().removeIf(uid -> !uid.equals(context.self().uid()));
        timers.set(Timer.VIEW, VIEW_BATCH_MS);
    }

    /** Drops a joining node that has stopped responding. It will ask again. */
    void onPeerGone(NodeRef node) {
        if (dropJoiner(node)) {
            ring.group().removeLearner(node.uid());
        }
    }

    void onDead(NodeRef node) {
        dropJoiner(node);
        if (serving) {
            reviewViewSoon();
        }
    }

    /** Returns true if the node was still catching up. */
    private boolean dropJoiner(NodeRef node) {
        ready.values().removeIf(joiner -> joiner.node().sameStart(node));
        return learners.values().removeIf(joiner -> joiner.node().sameStart(node));
    }

    // ---------------------------------------------------------------- views

    private void reviewViewSoon() {
        timers.setIfIdle(Timer.VIEW, VIEW_BATCH_MS);
    }

    /**
     * Proposes the next view once a quorum of its members has answered. Some of them may be gone without having been
     * detected yet, and a view that needs them could never be replaced.
     */
    private void changeView() {
        if (!serving || ring.view() == null) {
            return;
        }
        dropUnwantedJoiners();
        List<Acceptor> members = nextView().acceptors();
        boolean isOutdated = isViewOutdated();
        if (isOutdated && mayPropose(members)) {
            timers.set(Timer.ROLL_CALL, ROLL_CALL_MS);
            ring.group().callRoll(members, () -> proposeView(members));
        } else if (isOutdated || ring.view().nodes().stream().anyMatch(this::isDueForEviction)) {
            timers.set(Timer.VIEW, VIEW_BATCH_MS); // More members may return, or more witnesses agree.
        }
    }

    /** Tries again soon if the previous view is not installed yet, or too few members would remain. */
    private void proposeView(List<Acceptor> called) {
        timers.cancel(Timer.ROLL_CALL);
        dropUnwantedJoiners();
        RingView proposed = nextView();
        if (!serving || !isViewOutdated() || !proposed.acceptors().equals(called)) {
            changeView();
        } else if (!mayPropose(called) || !ring.group().reconfigure(called, ViewPayload.write(proposed))) {
            timers.set(Timer.VIEW, VIEW_BATCH_MS);
        }
    }

    /**
     * If the commit needed evicted nodes, they would leave as soon as they returned, and too few would remain. Where
     * only a person removes a voter, that voter helps to commit its own removal, and runs until that is done.
     */
    private boolean mayPropose(List<Acceptor> members) {
        return context.policy().keepsSilentVoters() || ring.group().canCommitWith(members);
    }

    private void dropUnwantedJoiners() {
        ready.values().removeIf(joiner -> !context.isSelf(joiner.node()) && !rules.admits(joiner.node()));
    }

    /** Returns true if members have to be added or removed, or if the view is still that of an earlier epoch. */
    private boolean isViewOutdated() {
        return !ready.isEmpty()
                || ring.view().members().stream().anyMatch(this::isEvicted)
                || !rules.leaving().isEmpty()
                || ring.view().id().epoch() != ring.group().epoch();
    }

    private RingView nextView() {
        RingView view = ring.view();
        List<NodeRef> leaving = rules.leaving();
        Map<Uid, Member> members = new LinkedHashMap<>();
        for (Member member : view.members()) {
            if (!isEvicted(member) && !leaving.contains(member.node())) {
                members.put(member.uid(), member);
            }
        }
        ready.forEach((uid, joiner) -> members.putIfAbsent(uid, new Member(joiner.node(), joiner.logId())));
        return new RingView(view.id(), List.copyOf(members.values()), view.inm())
                .next(ring.group().epoch(), context.self().uid());
    }

    private boolean isEvicted(Member member) {
        NodeRef node = member.node();
        return rejoining.contains(member)
                || isDueForEviction(node)
                        && (context.health().hasCrashed(node) || isWitnessed(node) && !expectsMoreEvictions());
    }

    /** A verdict that this node has reached alone evicts nobody (protocol.md section 5, rule 9). */
    private boolean isWitnessed(NodeRef dead) {
        return ring.group().isQuorumWith(context.health().witnesses(dead));
    }

    /** Members that leave together miss their heartbeats one after another, but should share one view change. */
    private boolean expectsMoreEvictions() {
        long sinceMs = context.host().nowMs() - 2 * context.settings().heartbeatMs();
        return context.health().suspects().containsValue(FailureCause.HEARTBEATS_MISSED)
                || ring.view().nodes().stream()
                        .flatMap(node -> context.health().death(node.peer()).stream())
                        .filter(death -> death.cause() == FailureCause.HEARTBEATS_MISSED)
                        .anyMatch(death -> death.suspectedMs() > sinceMs && !isWitnessed(death.node()));
    }

    private boolean isDueForEviction(NodeRef node) {
        Acceptor later = ready.get(node.uid());
        return context.health().isDead(node)
                && rules.evicts(node, later != null && later.node().incarnation() > node.incarnation());
    }

    /** Handles a view that this node has installed. */
    void onView(RingView view) {
        for (Acceptor joiner : ready.values()) {
            NodeRef node = joiner.node();
            if (view.contains(node.uid()) && !context.isSelf(node)) {
                context.trace(() -> StepTrace.of(
                                TraceProtocol.RING, TraceKind.ADMITTED, Links.RING_GROUP, node, "admits " + node)
                        .in(view.id()));
            }
        }
        ready.keySet().removeIf(view::contains);
        rejoining.retainAll(view.members());
        if (serving) {
            reviewViewSoon();
        }
        duties.onView(view, serving);
        if (serving) {
            otherRings.announce();
        }
    }
}
