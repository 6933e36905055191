package org.gavel.node.server.membership;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.replication.Configuration;
import org.gavel.node.server.replication.GroupListener;
import org.gavel.node.server.replication.GroupSettings;
import org.gavel.node.server.replication.ReplicatedGroup;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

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
    private final LostCopies lostCopies;
    private final Map<PeerId, NodeRef> dead = new LinkedHashMap<>();
    private ViewId installed = ViewId.NONE;
    /** A member that spoke of a later view than this one knew, and that view. */
    private NodeRef ahead;
    private ViewId viewAhead = ViewId.NONE;
    private Uid leader = Uid.NOBODY;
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
        lostCopies = new LostCopies(group);
    }

    /** Goes on with the copy that an earlier process kept. */
    public void resume() {
        group.resume();
        installView(); // that of a snapshot with nothing behind it
        election.scheduleRetry();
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

    public LostCopies lostCopies() {
        return lostCopies;
    }

    /** The INM that this node believes in, or null during an election. */
    public NodeRef leader() {
        if (leader.equals(context.self().uid())) {
            return context.self();
        }
        RingView view = view();
        return view == null ? null : view.member(leader).map(Member::node).orElse(null);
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
        return isMember(peer) ? Optional.empty() : Optional.ofNullable(dead.get(peer));
    }

    public boolean isDead(Uid uid) {
        RingView view = view();
        return view != null && !dead.isEmpty() && view.member(uid).filter(m -> dead.containsKey(m.node().peer())).isPresent();
    }

    /**
     * By a verdict, by the operator's word, or as a later start of it is a member that has its data directory; or any later one, where this machine shows that its
     * process is gone. One that is merely silent, and was put out of the view, is not: it may sleep, and have a twin on another machine.
     */
    public boolean isKnownEnded(NodeRef node) {
        RingView view = view();
        NodeRef later = view == null ? null : view.member(node.uid()).map(Member::node).filter(m -> m.incarnation() > node.incarnation()).orElse(null);
        return group.isKnownEnded(node) || later != null && (node.isFollowedBy(later) || context.host().hasEnded(node.process()));
    }

    public void close() {
        election.stop();
        group.close();
    }

    // ---------------------------------------------------------------- failures and elections

    /** A member is dead. Whoever may become INM starts the election when it was the INM. */
    public void onDead(NodeRef node, boolean knownEnded, String why) {
        RingView view = view();
        if (view == null || !view.contains(node.peer())) {
            return;
        }
        dead.put(node.peer(), node);
        election.dead(node.uid());
        if (knownEnded) {
            group.ended(node);
        }
        group.peerDown(node);
        if (leader.equals(node.uid())) {
            leader = Uid.NOBODY;
            election.startAfterDeath(node + " is dead: " + why);
        } else if (leader.isNobody()) {
            election.startAfterDeath("there is no manager, and " + node + " is dead");
        }
    }

    /** A member says that it has no copy of this ring any more, as after it left with another one: it leads nobody here. */
    public void onNoCopy(NodeRef node) {
        if (leader.equals(node.uid())) {
            electAgain(node + " has no replica of the ring's log");
        }
    }

    /** The operator's word: it leaves every count, and what only it held is given up. */
    public void forget(NodeRef node) {
        dead.put(node.peer(), node);
        election.dead(node.uid());
        group.forgotten(node);
        group.peerDown(node);
        if (leader.isNobody() || leader.equals(node.uid())) {
            electAgain("the operator forgot " + node);
        }
    }

    /** Returns the nodes that an uncommitted view would admit, while the ring has no quorum. That view may be committed, so they count towards the next one. */
    public List<NodeRef> awaitedJoiners() {
        return isLed() || view() == null ? List.of() : group.configurations().stream().flatMap(c -> c.acceptors().stream()).map(Acceptor::node)
            .filter(node -> !view().contains(node.peer()) && !context.isSelf(node)).distinct().toList();
    }

    public void onAlive(NodeRef node) {
        if (dead.remove(node.peer()) != null) {
            election.alive(node.uid());
            group.peerUp(node);
        }
    }

    /** Starts an election of the INM if this node may stand in it. */
    void elect(String because) {
        election.start(because);
    }

    /** The INM yields: it starts the election although, serving an auction too, it may not stand in it. */
    public void handOver(String because) {
        election.handOver(because);
    }

    /** Whoever this node believed in does not lead. */
    void electAgain(String because) {
        leader = Uid.NOBODY;
        elect(because);
    }

    /** Who takes over may inherit, and has to commit, a view without itself; no death of it counts there, so nobody would notice that its own view never comes. */
    private void awaitViewOfLeader() {
        if (!leader.isNobody() && view() != null && leader() == null) {
            election.scheduleRetryIfIdle();
        }
    }

    // ---------------------------------------------------------------- the log

    public void onMessage(PeerId from, NodeRef sender, Message message) {
        switch (message.type()) {
            case TOKEN, ELECTED, TOKEN_ACK, ELECTION_STALE -> {
                if (view() != null) {
                    noteWhoIsAhead(sender, message);
                    election.onMessage(from, message);
                }
            }
            case PRE_VOTE -> onPreVote(sender, (Message.PreVote) message);
            case PRE_VOTE_REPLY -> election.onPreVoteReply(sender, (Message.PreVoteReply) message);
            case HEARTBEAT -> onHeartbeat(sender, (Message.Heartbeat) message);
            default -> group.onMessage(from, sender, message);
        }
    }

    private void onPreVote(NodeRef sender, Message.PreVote question) {
        if (view() != null && leader.equals(sender.uid())) {
            electAgain(sender + " is no longer the manager");
        }
        election.onPreVote(sender, question, leader());
    }

    private void noteWhoIsAhead(NodeRef sender, Message message) {
        if (message instanceof Message.ElectionStale stale && stale.view().isNewerThan(view().id())) {
            ahead = sender;
            viewAhead = stale.view();
        }
    }

    /** A member that knows a later view of this ring, as far as was heard; or null. */
    public NodeRef ahead() {
        return view() != null && viewAhead.isNewerThan(view().id()) ? ahead : null;
    }

    /** A sign of life, noted below already; from a serving INM it also says who leads, should we have missed its appends. */
    private void onHeartbeat(NodeRef sender, Message.Heartbeat beat) {
        if (group.isServing() && beat.epoch() < group.epoch() && isMember(sender.peer()) && !isDead(sender.uid())) {
            group.peerUp(sender); // it has been away, and does not know who leads
        }
        if (leader.isNobody() && beat.epoch() > 0 && beat.epoch() == group.epoch() && group.leader().equals(sender.uid()) && !isDead(sender.uid())) {
            leader = sender.uid();
            election.concluded(beat.epoch());
        } else if (leader.equals(sender.uid()) && isMember(sender.peer()) && election.hasLeaderStoppedLeading(beat)) {
            electAgain(sender + " is no longer the manager");
        }
    }

    /** Of those who left the view the newest are kept: one that wakes and speaks again must be sent to again. */
    private void forgetOldDeaths(RingView view) {
        List<PeerId> gone = dead.keySet().stream().filter(peer -> !view.contains(peer)).toList();
        gone.stream().limit(Math.max(0, gone.size() - RingView.MEMBERS_MAX)).forEach(dead::remove);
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
        forgetOldDeaths(view);
        election.installRing();
        awaitViewOfLeader();
        listener.onView(view);
    }

    private final class Applied implements GroupListener {
        @Override
        public long graceMs() {
            return context.watchlist().graceMs();
        }

        @Override
        public boolean survivesLostLog() {
            return context.hasFixedVoters();
        }

        @Override
        public void onServing(long epoch) {
            leader = context.self().uid();
            pausedSentence = "";
            election.concluded(epoch);
            listener.onManager(true);
        }

        @Override
        public void onLeader(long epoch, Uid uid) {
            election.concluded(epoch);
            pausedSentence = "";
            leader = uid;
            awaitViewOfLeader();
        }

        @Override
        public void onDeposed(long epoch, long higherEpoch) {
            pausedSentence = "";
            if (leader.equals(context.self().uid())) {
                leader = Uid.NOBODY;
            }
            election.scheduleRetryIfIdle();
            listener.onManager(false);
        }

        @Override
        public void onTakeOverFailed(long epoch, String reason) {
            pausedSentence = reason;
            if (leader.equals(context.self().uid())) {
                leader = Uid.NOBODY; // it may have been the INM until it asked for a fresh epoch: now there is none that it knows
            }
            election.scheduleRetry();
            context.trace("replication", TraceKind.TAKE_OVER_FAILED, Links.RING_GROUP, Uid.NOBODY, "did not become the manager: " + reason);
            listener.onManager(false);
            listener.onPaused(true, reason);
        }

        @Override
        public void onApplied(LogEntry entry, byte[] outcome) {
            listener.onRingApplied(entry, outcome);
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
