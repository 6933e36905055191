package org.gavel.node.server.membership;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.replication.Configuration;
import org.gavel.node.server.replication.GroupSettings;
import org.gavel.node.server.replication.LazyOutcome;
import org.gavel.node.server.replication.ReplicatedGroup;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.heartbeat.Death;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.heartbeat.PeerHealth;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.link.WaitFactor;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Succession;

/**
 * The ring as one of its members sees it (protocol.md sections 6 and 8): the replicated group of all members, its state (views, catalogue,
 * directory) and the LCR election of its leader, the INM.
 */
public final class RingGroup {
    /** What the ring tells the node. */
    public interface Listener {
        /** The state changed by one committed entry or a snapshot. */
        void onRingApplied(LogEntry entryOrNull, byte[] outcome);

        /** A committed view was installed. */
        void onView(RingView view);

        /** This node now serves as INM; or no longer does. */
        void onManager(boolean serving);

        void onCaughtUp(NodeRef learner);

        void onPaused(boolean paused, String sentence);

        void onReconfigurationFailed();

        /** It goes on from another log than this node's, by an operator's word. */
        void onOverruled();
    }

    private final NodeContext context;
    private final long logId;
    private final long foundation;
    private final Links links;
    private final Listener listener;
    private final RingState state = new RingState();
    private final ReplicatedGroup group;
    private final ManagerElection election;
    private final Map<PeerId, Long> memberSinceMs = new HashMap<>();
    private ViewId installed = ViewId.NONE;
    /** Why it stands still; empty while it does not. */
    private String pausedSentence = "";

    /** @param foundation names the ring on the wire */
    public RingGroup(NodeContext context, long foundation, long logId, Configuration base, Listener listener) {
        this.context = context;
        this.logId = logId;
        this.foundation = foundation;
        links = new RingLinks(context.links(), foundation);
        this.listener = listener;
        group = new ReplicatedGroup(Links.RING_GROUP, context.self(), logId, base, context.host(), links, state, new Applied(),
            GroupSettings.defaults());
        election = new ManagerElection(context, this);
    }

    /** Goes on with the copy that an earlier process kept. */
    public void resume() {
        group.resume();
        installView(); // that of a snapshot with nothing behind it
        election.awaitLeader();
    }

    /** The random number of the ring's foundation, its group number on the wire. */
    public long foundation() {
        return foundation;
    }

    public Links links() {
        return links;
    }

    /** Of this node's copy of the ring's log. */
    public long logId() {
        return logId;
    }

    /** The installed view; null before the first. */
    public RingView view() {
        return state.view().id().isNone() ? null : state.view();
    }

    public RingState state() {
        return state;
    }

    public ReplicatedGroup group() {
        return group;
    }

    public ManagerElection election() {
        return election;
    }

    /** Returns true if the member no longer has the log with which the view lists it. */
    public boolean isLost(Member member) {
        return group.replicas().isLost(member.acceptor());
    }

    /**
     * Records that a member has lost its replica.
     *
     * @param presentLogId the log that the node has now, or 0 if it has none
     */
    public void onReplicaLost(NodeRef node, long presentLogId) {
        view().member(node.uid()).filter(m -> m.node().sameStart(node) && m.logId() != presentLogId).map(Member::acceptor).ifPresent(group::onLost);
    }

    /** The INM that this node believes in, or null during an election. */
    public NodeRef leader() {
        return election.leader();
    }

    public boolean isManager() {
        return group.isServing();
    }

    /** Leads, or thinks it does, but reaches no majority. */
    public boolean isPaused() {
        return !pausedSentence.isEmpty();
    }

    /** Somebody leads it and, as far as is known here, reaches a majority. */
    public boolean isLed() {
        return leader() != null && !isPaused();
    }

    public String pausedSentence() {
        return pausedSentence;
    }

    /** Returns true if a user has entered something, counting the entries that may be committed without this node knowing. */
    public boolean mayHoldUsersData() {
        return state.sold() || LongStream.rangeClosed(group.committedIndex() + 1, group.lastIndex()).mapToObj(group::entry).anyMatch(RingState::isUsersData);
    }

    public boolean isMember(PeerId peer) {
        RingView view = view();
        return view != null && view.contains(peer);
    }

    /** Returns since when this node has seen a member in every view, by the monotonic clock. */
    public long memberSinceMs(PeerId member) {
        return memberSinceMs.getOrDefault(member, context.host().nowMs());
    }

    /**
     * True if the installed view counts this very log of this node. By its start alone it would not do: a node that was put out, reset and joins again
     * reads, on its way up the log, the views that still had its former self.
     */
    public boolean hasThisNode() {
        RingView view = view();
        return view != null && view.member(context.self().uid()).filter(m -> m.node().sameStart(context.self()) && m.logId() == logId).isPresent();
    }

    /** One that was dead when it left the view, if it is still remembered. */
    public Optional<NodeRef> deadOutside(PeerId peer) {
        return isMember(peer) ? Optional.empty() : context.health().death(peer).map(Death::node);
    }

    public boolean isDead(Uid uid) {
        RingView view = view();
        return view != null && view.member(uid).filter(m -> context.health().isDead(m.node())).isPresent();
    }

    /**
     * By a verdict, by the operator's word, or as a later start of it is a member that has its data directory; or any later one, where this machine shows that its
     * process is gone. One that is merely silent, and was put out of the view, is not: it may sleep, and have a twin on another machine.
     */
    public boolean isKnownEnded(NodeRef node) {
        RingView view = view();
        NodeRef later = view == null ? null : view.member(node.uid()).map(Member::node).filter(m -> m.incarnation() > node.incarnation()).orElse(null);
        return context.health().of(node.peer()).isGone() || later != null && (node.isFollowedBy(later) || context.host().hasEnded(node.process()));
    }

    public void close() {
        election.stop();
        group.close();
    }

    // ---------------------------------------------------------------- failures and elections

    /** A member is dead. Whoever may become INM starts the election when it was the INM. */
    public void onDead(Death death) {
        NodeRef node = death.node();
        if (view() == null) {
            return;
        }
        if (context.health().of(node.peer()) == Health.CONFIRMED_DEAD) {
            group.onConfirmedDead(node);
        }
        group.peerDown(node);
        if (isMember(node.peer())) {
            election.onAbsent(node, "is dead: " + death.reason());
        }
    }

    /** A member says that it has no copy of this ring any more, as after it left with another one: it leads nobody here. */
    public void onNoCopy(NodeRef node) {
        if (election.isLedBy(node)) {
            election.elect(node + " has no replica of the ring's log");
        }
    }

    /** The operator's word: it leaves every count, and what only it held is given up. */
    public void forget(NodeRef node) {
        context.detector().declare(node, Health.FORGOTTEN, FailureCause.FORGOTTEN);
        group.onForgotten(node);
        if (leader() == null) {
            election.elect("the operator forgot " + node);
        }
    }

    /** Returns the nodes that an uncommitted view would admit, while the ring has no quorum. That view may be committed, so they count towards the next one. */
    public List<NodeRef> awaitedJoiners() {
        return isLed() || view() == null ? List.of() : group.configurations().stream().flatMap(c -> c.acceptors().stream()).map(Acceptor::node)
            .filter(node -> !view().contains(node.peer()) && !context.isSelf(node)).distinct().toList();
    }

    public void onAlive(NodeRef node) {
        election.onAlive(node);
        group.peerUp(node);
    }

    /** The INM yields: it starts the election although, serving an auction too, it may not stand in it. */
    public void handOver(String because) {
        election.start(because);
    }

    // ---------------------------------------------------------------- the log

    public void onMessage(PeerId from, NodeRef sender, Message message) {
        switch (message.type()) {
            case TOKEN, ELECTED, TOKEN_ACK, ELECTION_STALE, PRE_VOTE, PRE_VOTE_REPLY -> election.onMessage(sender, message);
            case HEARTBEAT -> onHeartbeat(sender, (Message.Heartbeat) message);
            default -> group.onMessage(from, sender, message);
        }
    }

    /** Sends the log to a member that is still in an earlier epoch. It has been away, and does not know who leads. */
    public void onEpochOf(NodeRef member, long epoch) {
        if (group.isServing() && epoch < group.epoch() && isMember(member.peer()) && !isDead(member.uid())) {
            group.peerUp(member);
        }
    }

    /** A sign of life, noted below already; from a serving INM it also says who leads, should we have missed its appends. */
    private void onHeartbeat(NodeRef sender, Message.Heartbeat beat) {
        onEpochOf(sender, beat.epoch());
        if (leader() == null && !beat.members().isEmpty() && beat.epoch() == group.epoch() && group.leader().equals(sender.uid()) && !isDead(sender.uid())) {
            election.onLeader(beat.epoch(), sender.uid());
        }
        election.onHeartbeat(sender, beat);
    }

    private void installView() {
        RingView view = view();
        if (view == null) {
            return;
        }
        if (view.id().equals(installed)) {
            election.installRing(); // who is idle, and so may become INM, changes within a view as well
            return;
        }
        installed = view.id();
        memberSinceMs.keySet().removeIf(peer -> !view.contains(peer));
        view.nodes().forEach(node -> memberSinceMs.putIfAbsent(node.peer(), context.host().nowMs()));
        election.awaitLeader();
        listener.onView(view);
    }

    private final class Applied extends NodeGroupListener {
        Applied() {
            super(context);
        }

        /** A nominee needs longer to read the promises of a large ring. */
        @Override
        public long graceMs() {
            int factor = view() == null ? 1 : WaitFactor.of(view().size());
            return factor * super.graceMs() + (factor - 1) * context.settings().timeouts().noResultMs();
        }

        @Override
        protected long ownLogId() {
            return logId;
        }

        @Override
        public PeerHealth health() {
            return context.health();
        }

        @Override
        public Optional<Succession> complete(Succession draft) {
            return Optional.of(election.complete(draft));
        }

        @Override
        public void onServing(long epoch) {
            pausedSentence = "";
            election.onLeader(epoch, context.self().uid());
            listener.onManager(true);
        }

        @Override
        public void onLeader(long epoch, Uid uid) {
            pausedSentence = "";
            election.onLeader(epoch, uid);
        }

        @Override
        public void onDeposed(long epoch, long higherEpoch) {
            pausedSentence = "";
            election.onOwnEpochEnded();
            listener.onManager(false);
        }

        @Override
        public void onTakeOverFailed(long epoch, String reason) {
            pausedSentence = reason;
            election.onTakeOverFailed();
            context.trace("replication", TraceKind.TAKE_OVER_FAILED, Links.RING_GROUP, Uid.NOBODY, "did not become the manager: " + reason);
            listener.onManager(false);
            listener.onPaused(true, reason);
        }

        @Override
        public void onApplied(LogEntry entry, LazyOutcome outcome) {
            listener.onRingApplied(entry, outcome.json());
            installView();
        }

        @Override
        public void onRestored(long index) {
            listener.onRingApplied(null, null);
            installView();
        }

        @Override
        public void onConfiguration(Configuration configuration, boolean committed) {
            // The state applies a view when its entry is committed; nothing is done with one that may still be replaced.
        }

        @Override
        public void onCaughtUp(NodeRef learner) {
            listener.onCaughtUp(learner);
        }

        @Override
        public void onReconfigurationFailed(String reason) {
            listener.onReconfigurationFailed();
        }

        @Override
        public void onPaused(boolean nowPaused, String sentence) {
            pausedSentence = nowPaused ? sentence : "";
            listener.onPaused(nowPaused, sentence);
        }

        @Override
        public void onOverruled() {
            listener.onOverruled();
        }

        @Override
        public void onCorruption(String sentence) {
            context.trace("replication", TraceKind.CORRUPTION, Links.RING_GROUP, Uid.NOBODY, sentence);
        }
    }
}
