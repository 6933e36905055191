package org.gavel.protocol.membership;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.heartbeat.Death;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.heartbeat.PeerHealth;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.GroupSettings;
import org.gavel.protocol.replication.LazyOutcome;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Succession;

/**
 * The ring as one of its members sees it (protocol.md sections 6 and 8): a replicated group of all members, the state
 * machine that it replicates, and the election of its leader, the manager.
 */
public final class RingGroup<S extends RingMachine> {
    /** Hears what happens to the ring. */
    interface Listener {
        /** Reports a committed entry and its outcome. Both are null after a snapshot. */
        void onRingApplied(LogEntry entry, byte[] outcome);

        /** Reports that a committed view was installed. */
        void onView(RingView view);

        /** Reports that this node has begun or ceased to be the manager. */
        void onManager(boolean serving);

        /** Reports that a joining node has received the log. */
        void onCaughtUp(NodeRef learner);

        /** Reports that the ring has lost or regained its quorum. */
        void onPaused();

        void onReconfigurationFailed();

        /** Reports that an operator has continued the ring from another log than this node's. */
        void onOverruled();
    }

    private final NodeContext context;
    private final long logId;
    private final long foundation;
    private final Links links;
    private final Listener listener;
    private final S state;
    private final ReplicatedGroup group;
    private final ManagerElection election;
    private final Map<PeerId, Long> memberSinceMs = new HashMap<>();
    private ViewId installed = ViewId.NONE;

    /** Says why the ring has no quorum, or is empty. */
    private String pausedSentence = "";

    RingGroup(NodeContext context, long foundation, long logId, Configuration base, S state, Listener listener) {
        this.state = state;
        this.context = context;
        this.logId = logId;
        this.foundation = foundation;
        links = new RingLinks(context.links(), foundation);
        this.listener = listener;
        group = new ReplicatedGroup(
                Links.RING_GROUP,
                context.self(),
                logId,
                base,
                context.host(),
                links,
                state,
                new Applied(),
                GroupSettings.defaults());
        election = new ManagerElection(context, this);
    }

    /** Continues with the replica that an earlier process has stored. */
    public void resume() {
        group.resume();
        installView(); // No entry may follow the snapshot that has the view.
        election.awaitLeader();
    }

    /** Returns the cluster instance ID, which is also the ring's group number on the wire. */
    public long foundation() {
        return foundation;
    }

    public Links links() {
        return links;
    }

    /** Returns the ID of this node's replica. */
    public long logId() {
        return logId;
    }

    /** Returns the installed view, or null before the first. */
    public RingView view() {
        return state.view().id().isNone() ? null : state.view();
    }

    public S state() {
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
        view().member(node.uid())
                .filter(m -> m.node().sameStart(node) && m.logId() != presentLogId)
                .map(Member::acceptor)
                .ifPresent(group::onLost);
    }

    /** Returns the manager that this node knows, or null during an election. */
    public NodeRef leader() {
        return election.leader();
    }

    public boolean isManager() {
        return group.isServing();
    }

    /** Returns true if this node leads or tries to, but reaches no quorum. */
    public boolean isPaused() {
        return !pausedSentence.isEmpty();
    }

    /** Returns true if the ring has a manager with a quorum, as far as this node knows. */
    public boolean isLed() {
        return leader() != null && !isPaused();
    }

    public String pausedSentence() {
        return pausedSentence;
    }

    /**
     * Returns true if a user has entered something, counting the entries that may be committed without this node
     * knowing.
     */
    public boolean mayHoldUsersData() {
        return state.hasUsersData()
                || LongStream.rangeClosed(group.committedIndex() + 1, group.lastIndex())
                        .mapToObj(group::entry)
                        .anyMatch(state::isUsersData);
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
     * Returns true if the installed view lists this node with its present replica. The incarnation alone would not do:
     * an evicted node that joins again replays the views that listed its former replica.
     */
    public boolean hasThisNode() {
        RingView view = view();
        return view != null
                && view.member(context.self().uid())
                        .filter(m -> m.node().sameStart(context.self()) && m.logId() == logId)
                        .isPresent();
    }

    /** Returns a node that was evicted as dead, if it is still remembered. */
    public Optional<NodeRef> deadOutside(PeerId peer) {
        return isMember(peer) ? Optional.empty() : context.health().death(peer).map(Death::node);
    }

    public boolean isDead(Uid uid) {
        RingView view = view();
        return view != null
                && view.member(uid)
                        .filter(m -> context.health().isDead(m.node()))
                        .isPresent();
    }

    /**
     * Returns true if the process has certainly ended. That is known from a verdict, from an operator, or from a later
     * incarnation that has its data folder or whose machine shows the process gone. A node that was evicted for its
     * silence may only be asleep.
     */
    public boolean isKnownEnded(NodeRef node) {
        RingView view = view();
        NodeRef later = view == null
                ? null
                : view.member(node.uid())
                        .map(Member::node)
                        .filter(m -> m.incarnation() > node.incarnation())
                        .orElse(null);
        return context.health().of(node.peer()).isGone()
                || later != null && (node.isFollowedBy(later) || context.host().hasEnded(node.process()));
    }

    public void close() {
        election.stop();
        group.close();
    }

    // ---------------------------------------------------------------- failures and elections

    /** Handles a member's death, which starts an election if it was the manager. */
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

    /** Handles a member that has dropped its replica, as after joining another ring. It cannot be the manager. */
    public void onNoCopy(NodeRef node) {
        if (election.isLedBy(node)) {
            election.elect(node + " has no replica of the ring's log");
        }
    }

    /** Removes a node from every quorum at an operator's command, and gives up what only that node held. */
    public void forget(NodeRef node) {
        context.detector().declare(node, Health.FORGOTTEN, FailureCause.FORGOTTEN);
        group.onForgotten(node);
        if (leader() == null) {
            election.elect("the operator forgot " + node);
        }
    }

    /**
     * Returns the nodes that an uncommitted view would admit, while the ring has no quorum. That view may be committed,
     * so they count towards the next one.
     */
    public List<NodeRef> awaitedJoiners() {
        return isLed() || view() == null
                ? List.of()
                : group.configurations().stream()
                        .flatMap(c -> c.acceptors().stream())
                        .map(Acceptor::node)
                        .filter(node -> !view().contains(node.peer()) && !context.isSelf(node))
                        .distinct()
                        .toList();
    }

    public void onAlive(NodeRef node) {
        election.onAlive(node);
        group.peerUp(node);
    }

    /** Steps down as the manager by starting an election, in which this node need not be a candidate. */
    public void handOver(String because) {
        election.start(because);
    }

    // ---------------------------------------------------------------- the log

    public void onMessage(PeerId from, NodeRef sender, Message message) {
        switch (message.type()) {
            case TOKEN, ELECTED, TOKEN_ACK, ELECTION_STALE, PRE_VOTE, PRE_VOTE_REPLY ->
                election.onMessage(sender, message);
            case HEARTBEAT -> onHeartbeat(sender, (Message.Heartbeat) message);
            case PREPARE -> {
                group.onMessage(from, sender, message);
                election.onPrepare(sender, ((Message.Prepare) message).epoch());
            }
            default -> group.onMessage(from, sender, message);
        }
    }

    /** Sends the log to a member that is still in an earlier epoch. It has been away, and does not know who leads. */
    public void onEpochOf(NodeRef member, long epoch) {
        if (group.isServing() && epoch < group.epoch() && isMember(member.peer()) && !isDead(member.uid())) {
            group.peerUp(member);
        }
    }

    /** Learns who leads from a manager's heartbeat, in case this node has missed the appends. */
    private void onHeartbeat(NodeRef sender, Message.Heartbeat beat) {
        onEpochOf(sender, beat.epoch());
        if (leader() == null
                && !beat.members().isEmpty()
                && beat.epoch() == group.epoch()
                && group.leader().equals(sender.uid())
                && !isDead(sender.uid())) {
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
            election.installRing(); // The candidates also change within a view.
            return;
        }
        installed = view.id();
        memberSinceMs.keySet().removeIf(peer -> !view.contains(peer));
        view.nodes()
                .forEach(node ->
                        memberSinceMs.putIfAbsent(node.peer(), context.host().nowMs()));
        election.onViewInstalled(view.inm());
        election.awaitLeader();
        listener.onView(view);
    }

    private final class Applied extends NodeGroupListener {
        Applied() {
            super(context);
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
            context.trace(
                    TraceProtocol.REPLICATION,
                    TraceKind.TAKE_OVER_FAILED,
                    Links.RING_GROUP,
                    Uid.NOBODY,
                    "did not become the manager: " + reason);
            listener.onManager(false);
            listener.onPaused();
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
            // Only the state machine installs a view, once its entry is committed.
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
            listener.onPaused();
        }

        @Override
        public void onOverruled() {
            listener.onOverruled();
        }

        @Override
        public void onCorruption(String sentence) {
            context.trace(TraceProtocol.REPLICATION, TraceKind.CORRUPTION, Links.RING_GROUP, Uid.NOBODY, sentence);
        }
    }
}
