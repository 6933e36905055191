package org.gavel.node.server.manager;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.membership.RingGroup;
import org.gavel.node.server.state.RingCommand;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.heartbeat.TwinCheck;
import org.gavel.protocol.heartbeat.TwinListener;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Message;

/**
 * What only the Idle Node Manager does for the ring's membership (protocol.md sections 4, 6, 8): takes newcomers in, puts the dead out, one view
 * after the other, and yields to a higher idle uid, or to any idle node while it serves an auction itself. Its auctions stand in {@link AuctionDesk}.
 */
public final class ManagerRole {
    /** Joins and deaths within this time make one view. */
    static final long VIEW_BATCH_MS = 100;
    /** A roll call that finds no quorum starts again after this time, so that no answer counts for longer. */
    static final long ROLL_CALL_MS = 1_000;
    /** A better INM, idle and of higher uid or of any while this one is busy, must have been one for so many heartbeats before it takes over. */
    static final int BETTER_BEATS = 3;
    /** At most one such election in this time. */
    static final long YIELD_PERIOD_MS = 10_000;
    /** A draining INM takes no new start and yields after this at the latest. */
    static final long DRAIN_MS = 2_000;
    /** Newcomers that are being brought up to date at once; more have to ask again. */
    static final int LEARNERS_MAX = 100;

    private enum Timer { VIEW, ROLL_CALL, FOUNDERS, DRAINED }

    private final NodeContext context;
    private final RingGroup ring;
    private final List<Item> items;
    private final AuctionDesk desk;
    private final Timers<Timer> timers;
    private final Map<Uid, Acceptor> learners = new LinkedHashMap<>();
    private final Map<Uid, Acceptor> ready = new LinkedHashMap<>();
    /** The members that have lost the log with which the view lists them. */
    private final Set<Member> withoutLog = new HashSet<>();
    private final Map<Uid, Message.JoinRequest> claims = new LinkedHashMap<>();
    private final TwinCheck twins;
    private final OtherRings otherRings;
    private final RingVoters voters;
    private final BiConsumer<NodeRef, Boolean> onOlderStartGone;
    private boolean serving;
    private boolean draining;
    private int betterBeats;
    private String yieldsBecause = "";
    private long lastYieldMs = Long.MIN_VALUE / 2;

    /** @param onOlderStartGone told of a member's older start that ended, and whether that is known */
    public ManagerRole(NodeContext context, RingGroup ring, List<Item> items, AuctionDesk desk, BiConsumer<NodeRef, Boolean> onOlderStartGone) {
        this.context = context;
        this.ring = ring;
        this.items = items;
        this.desk = desk;
        this.onOlderStartGone = onOlderStartGone;
        timers = new Timers<>(context.host(), this::onTimer);
        twins = new TwinCheck(context.self(), context.host(), context.links(), new Twins());
        otherRings = new OtherRings(context, ring);
        voters = new RingVoters(context, ring, desk);
    }

    public boolean isServing() {
        return serving;
    }

    public boolean isDraining() {
        return draining;
    }

    public RingVoters voters() {
        return voters;
    }

    public OtherRings otherRings() {
        return otherRings;
    }

    // ---------------------------------------------------------------- begin and end

    /** This node's epoch of the ring has begun: the first view of a foundation, or one without the dead and with the new INM. */
    public void start() {
        if (serving) {
            stop(); // it asked for a fresh epoch itself: commands that waited are lost, and their askers ask again
        }
        serving = true;
        draining = false;
        otherRings.begin();
        voters.start();
        betterBeats = 0;
        learners.clear();
        ready.clear();
        withoutLog.clear();
        RingView view = ring.view();
        if (view == null) {
            Member self = new Member(context.self(), ring.logId());
            ring.group().reconfigure(List.of(self.acceptor()),
                RingState.payload(RingView.founding(ring.foundation(), ring.group().epoch(), List.of(self), self.uid())));
        } else {
            if (!ring.hasThisNode()) { // left out, or counted with a copy that it lost before the others could take it in anew
                view.member(context.self().uid()).ifPresent(withoutLog::add);
                ready.put(context.self().uid(), new Acceptor(context.self(), ring.logId()));
            }
            changeView();
        }
        if (context.hasFixedVoters() && !ring.state().isUnited()) {
            ring.group().propose(new RingCommand.Unite().toBytes(), 0);
        }
        desk.start();
    }

    /** A silent member of an event keeps its vote, and a verdict that this node has reached alone evicts nobody (protocol.md section 5, rule 9). */
    private boolean isEvicted(Member member) {
        NodeRef node = member.node();
        boolean isAgreed = context.health().isDead(node) && (context.health().hasCrashed(node) || ring.group().isQuorumWith(context.health().witnesses(node)));
        return withoutLog.contains(member) || isAgreed && (!context.hasFixedVoters() || ring.isKnownEnded(node) || hasSuccessor(node));
    }

    /** A later incarnation proves nothing about one that began in another folder, but takes its place once it has caught up. */
    private boolean hasSuccessor(NodeRef node) {
        Acceptor later = ready.get(node.uid());
        return later != null && later.node().incarnation() > node.incarnation();
    }

    /** Returns the members that an event lets go. A manager that is one of them leaves this to its successor. */
    private List<NodeRef> leaving() {
        List<NodeRef> leaving = context.hasFixedVoters() ? voters.dispensable() : List.of();
        return leaving.stream().anyMatch(context::isSelf) ? List.of() : leaving;
    }

    /** A computer that leaves an event helps to commit its own removal, and runs until that is done. */
    private boolean canCommitWith(List<Acceptor> members) {
        return context.hasFixedVoters() || ring.group().isEnough(members);
    }

    public void stop() {
        serving = false;
        timers.cancelAll();
        learners.values().forEach(l -> context.links().close(l.node()));
        learners.clear();
        ready.clear();
        desk.stop();
    }

    // ---------------------------------------------------------------- joins and deaths

    public void onJoinRequest(NodeRef from, Message.JoinRequest join) {
        NodeRef node = join.node();
        RingView view = ring.view();
        if (!serving || view == null || draining || context.hasFixedVoters() && !voters.admits(node)) {
            return;
        }
        Member member = view.member(node.uid()).orElse(null);
        boolean known = member != null && member.node().sameStart(node);
        if (known && member.logId() == join.logId() || isUnderWay(learners.get(node.uid()), join) || isUnderWay(ready.get(node.uid()), join)) {
            return;
        }
        NodeRef older = member == null || known ? null : member.node();
        if (known) {
            withoutLog.add(member); // the same start, but it has dropped its log: its place is free, it joins anew
        }
        boolean ownTwin = older != null && context.isSelf(older); // who asks itself whether it lives may lose the answer, and would put itself out
        if (ownTwin || older != null && older.incarnation() > node.incarnation()) {
            context.links().sendUnreliable(node, Links.NODE_GROUP, Message.Refused.uidTaken(older));
        } else if (older != null) {
            checkTwin(older, join);
        } else if (learners.size() < LEARNERS_MAX) {
            desk.names().refusal(node).ifPresentOrElse(reason -> context.links().sendUnreliable(node, Links.NODE_GROUP, new Message.Refused(Message.Refused.NAME_TAKEN, reason)), () -> learn(join));
        }
    }

    private static boolean isUnderWay(Acceptor newcomer, Message.JoinRequest join) {
        return newcomer != null && newcomer.node().sameStart(join.node()) && newcomer.logId() == join.logId();
    }

    /** Newcomers that were nearly there did not get there: the view goes without them, and they ask again. */
    public void onReconfigurationFailed() {
        ready.keySet().removeIf(uid -> !uid.equals(context.self().uid()));
        timers.set(Timer.VIEW, VIEW_BATCH_MS);
    }

    private void learn(Message.JoinRequest join) {
        context.trace("ring", TraceKind.LEARNER, Links.RING_GROUP, join.node().uid(), "sends the ring's log to the joining node " + join.node());
        learners.put(join.node().uid(), new Acceptor(join.node(), join.logId()));
        ring.group().peerUp(join.node());
        ring.group().addLearner(join.node(), join.logId());
    }

    /** Restart or twin? No newer start counts before the old address was probed (protocol.md section 1). */
    private void checkTwin(NodeRef older, Message.JoinRequest join) {
        if (checkTwin(older, join.node())) {
            claims.put(older.uid(), join);
        }
    }

    /** Nothing but the question; false if it cannot be asked now. */
    public boolean checkTwin(NodeRef older, NodeRef newer) {
        return twins.check(older, newer);
    }

    /** True if the reply was to a twin check. */
    public boolean onProbeReply(Message.ProbeReply reply) {
        return twins.onReply(reply);
    }

    private final class Twins implements TwinListener {
        @Override
        public void onTwin(NodeRef older, NodeRef newer) {
            claims.remove(older.uid());
            context.links().sendUnreliable(newer, Links.NODE_GROUP, Message.Refused.uidTaken(older));
        }

        @Override
        public void onRestart(NodeRef older, NodeRef newer, boolean knownEnded) {
            Message.JoinRequest join = claims.remove(older.uid());
            onOlderStartGone.accept(older, knownEnded);
            if (serving && join != null && join.node().sameStart(newer) && learners.size() < LEARNERS_MAX) {
                learn(join);
            }
        }
    }

    public void onCaughtUp(NodeRef learner) {
        Acceptor acceptor = learners.remove(learner.uid());
        if (serving && acceptor != null) {
            ready.put(learner.uid(), acceptor);
            timers.setIfIdle(Timer.VIEW, VIEW_BATCH_MS);
        }
    }

    public void onDead(NodeRef node) {
        learners.values().removeIf(learner -> learner.node().sameStart(node));
        ready.values().removeIf(learner -> learner.node().sameStart(node));
        if (serving) {
            timers.setIfIdle(Timer.VIEW, VIEW_BATCH_MS);
        }
    }

    /** A learner that died or never answered is forgotten; it will ask again. */
    public void onPeerGone(NodeRef node) {
        Acceptor waiting = ready.get(node.uid());
        if (waiting != null && waiting.node().sameStart(node)) {
            ready.remove(node.uid());
        }
        Acceptor learner = learners.get(node.uid());
        if (learner != null && learner.node().sameStart(node)) {
            learners.remove(node.uid());
            ring.group().removeLearner(node.uid());
        }
    }

    private void onTimer(Timer timer) {
        switch (timer) {
            case VIEW, ROLL_CALL -> changeView();
            case FOUNDERS -> sayFoundedOnceKnown();
            case DRAINED -> yieldNow();
        }
    }

    /** Returns true if members have to be added or removed, or if the view is still that of an earlier epoch. */
    private boolean isViewOutdated() {
        return serving && ring.view() != null && (!ready.isEmpty() || ring.view().members().stream().anyMatch(this::isEvicted) || !leaving().isEmpty() || ring.view().id().epoch() != ring.group().epoch());
    }

    /**
     * Proposes the next view once a quorum of its members has answered. Some of them may be gone without having been
     * detected yet, and a view that needs them could never be replaced.
     */
    private void changeView() {
        dropUnwantedJoiners();
        if (!isViewOutdated()) {
            if (serving && !context.hasFixedVoters() && ring.view() != null && ring.view().nodes().stream().anyMatch(context.health()::isDead)) {
                timers.set(Timer.VIEW, VIEW_BATCH_MS); // More witnesses may agree.
            }
            return;
        }
        List<Acceptor> members = nextView().acceptors();
        // Those put out may only be silent. Were they needed to commit it, they would hear of it in the moment in which they are back, and leave the ring to too few.
        if (canCommitWith(members)) {
            timers.set(Timer.ROLL_CALL, ROLL_CALL_MS);
            ring.group().callRoll(members, () -> proposeView(members));
        } else {
            timers.set(Timer.VIEW, VIEW_BATCH_MS);
        }
    }

    private void dropUnwantedJoiners() {
        ready.values().removeIf(r -> context.hasFixedVoters() && !context.isSelf(r.node()) && !voters.admits(r.node()));
    }

    private RingView nextView() {
        RingView view = ring.view();
        List<Member> members = new ArrayList<>();
        List<NodeRef> leaving = leaving();
        for (Member member : view.members()) {
            if (!isEvicted(member) && !leaving.contains(member.node())) {
                members.add(member);
            }
        }
        ready.values().stream().filter(r -> members.stream().noneMatch(m -> m.uid().equals(r.node().uid())))
            .forEach(r -> members.add(new Member(r.node(), r.logId())));
        return new RingView(view.id(), members, view.inm()).next(ring.group().epoch(), context.self().uid());
    }

    /** Proposes the next view; if a config entry is still under way, or too few would stay, tries again soon: none is built on an uninstalled one. */
    private void proposeView(List<Acceptor> called) {
        timers.cancel(Timer.ROLL_CALL);
        dropUnwantedJoiners();
        RingView proposed = nextView();
        if (!isViewOutdated() || !proposed.acceptors().equals(called)) {
            changeView();
        } else if (!canCommitWith(called) || !ring.group().reconfigure(proposed.acceptors(), RingState.payload(proposed))) {
            timers.set(Timer.VIEW, VIEW_BATCH_MS);
        }
    }

    /** Whoever has not heard yet that it is a member may found another ring together with others, should it lose power now. */
    private void sayFoundedOnceKnown() {
        if (ring.state().founded() || ring.view().size() < context.settings().founders()) {
            return;
        }
        if (ring.group().knowing() >= context.settings().founders()) {
            ring.group().propose(new RingCommand.Founded().toBytes(), 0);
        } else {
            timers.set(Timer.FOUNDERS, VIEW_BATCH_MS);
        }
    }

    /** A view was installed: what it settled is no longer to do. */
    public void onView(RingView view) {
        ready.keySet().removeIf(view::contains);
        withoutLog.retainAll(view.members());
        desk.onView();
        if (!serving) {
            return;
        }
        timers.setIfIdle(Timer.VIEW, VIEW_BATCH_MS);
        if (!ring.state().hasCatalogue()) {
            RingCommand first = context.database() == null ? new RingCommand.Catalogue(items) : new RingCommand.Connect();
            ring.group().propose(first.toBytes(), 0);
        }
        if (context.settings().eventTitle() != null && !context.hasFixedVoters() && !ring.state().sharesNodes()) {
            ring.group().propose(new RingCommand.Share().toBytes(), 0);
        }
        if (!ring.state().founded() && view.size() >= context.settings().founders()) {
            timers.setIfIdle(Timer.FOUNDERS, VIEW_BATCH_MS);
        }
        desk.names().onView(view);
        otherRings.announce();
    }

    // ---------------------------------------------------------------- heartbeats

    public void beat() {
        RingView view = ring.view();
        if (!serving || view == null) {
            return;
        }
        Message.Heartbeat beat = new Message.Heartbeat(view.id(), ring.group().epoch(), ring.group().lastIndex(), ring.group().committedIndex(), 0,
            List.of(context.self().uid()));
        for (NodeRef node : view.nodes()) {
            if (!context.isSelf(node)) {
                ring.links().sendUnreliable(node, Links.RING_GROUP, beat);
            }
        }
        otherRings.beat();
        if (context.hasFixedVoters()) {
            voters.beat();
            timers.setIfIdle(Timer.VIEW, VIEW_BATCH_MS);
        } else {
            watchForBetterOne();
        }
        desk.beat();
    }

    // ---------------------------------------------------------------- yielding to a better one

    /** A higher uid that is idle is the INM by right; any idle node is, while this one serves an auction for want of it (protocol.md section 6). */
    private void watchForBetterOne() {
        boolean busy = ring.state().auctionOf(context.self().uid()).isPresent();
        boolean better = ring.view().nodes().stream().filter(n -> !context.isSelf(n) && !ring.isDead(n.uid()) && ring.state().auctionOf(n.uid()).isEmpty())
            .filter(n -> !context.health().isSuspected(n))
            .anyMatch(n -> busy || n.uid().compareTo(context.self().uid()) > 0);
        betterBeats = better && !ring.isPaused() ? betterBeats + 1 : 0;
        if (betterBeats >= BETTER_BEATS && !draining && context.host().nowMs() - lastYieldMs >= YIELD_PERIOD_MS) {
            draining = true;
            yieldsBecause = busy ? "the manager serves an auction while another node is idle" : "an idle node has a higher ID";
            lastYieldMs = context.host().nowMs();
            context.trace("election", TraceKind.DRAINING, Links.RING_GROUP, Uid.NOBODY, yieldsBecause + "; the manager finishes its pending requests and steps down");
            timers.set(Timer.DRAINED, desk.isBusy() ? DRAIN_MS : 0);
        }
    }

    private void yieldNow() {
        draining = false;
        betterBeats = 0;
        if (serving) {
            ring.handOver(yieldsBecause);
        }
    }
}
