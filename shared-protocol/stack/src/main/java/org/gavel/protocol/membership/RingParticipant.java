package org.gavel.protocol.membership;

import java.util.List;
import java.util.function.Supplier;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.context.RingControl;
import org.gavel.protocol.election.ElectionResult;
import org.gavel.protocol.heartbeat.Death;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;

/**
 * This node's participation in a ring. It finds a ring through {@link Membership}, opens a {@link RingSession} for that
 * ring, and closes the session when the node leaves. The participant outlives its sessions.
 */
public final class RingParticipant<S extends RingMachine> {
    private final NodeContext context;
    private final Supplier<S> newState;
    private final Membership membership;
    private final RingBorder border;
    private final RingWatch watch;
    private final StoredRing storedRing;

    private RingApplication<S> application = new RingApplication<>() {};
    private OtherGroups otherGroups = new OtherGroups() {};
    private VerdictWatcher verdictWatcher = VerdictWatcher.NOBODY;

    /** The current session, or null while this node has no ring. */
    private RingSession<S> session;

    /** The ring's state when this node last stopped being a member, or null. */
    private S stateOnLeaving;

    RingParticipant(NodeContext context, RingControl control, Supplier<S> newState) {
        this.context = context;
        this.newState = newState;
        membership = new Membership(context, new MembershipListener(), control);
        border = new RingBorder(context, this);
        watch = new RingWatch(context, this);
        storedRing = new StoredRing(context.host().store());
    }

    /** Sets what runs on top of the ring. Call it before the node starts. */
    public void attach(RingApplication<S> itsApplication, OtherGroups itsGroups) {
        application = itsApplication;
        otherGroups = itsGroups;
    }

    RingApplication<S> application() {
        return application;
    }

    OtherGroups otherGroups() {
        return otherGroups;
    }

    /** Resumes the ring that the data folder records, or starts to search for one. */
    void start() {
        storedRing.stored().ifPresent(this::resume);
        if (session == null) {
            membership.start();
        }
    }

    private void resume(PersistentState.Ring stored) {
        openSession(stored, null);
        session.resume();
        if (membership.phase() == Membership.Phase.MEMBER) {
            membership.discovery().start(); // The others may look for this node at an earlier address.
            watch.beat();
        } else {
            membership.resumeJoining(stored.logId(), stored.foundation());
        }
    }

    /** Sets the observer of failure notices for all later sessions. */
    public void watchVerdicts(VerdictWatcher watcher) {
        verdictWatcher = watcher;
    }

    public RingBorder border() {
        return border;
    }

    RingWatch watch() {
        return watch;
    }

    /** Returns the multicast of failure notices, or null while this node has no ring. */
    Verdicts failureNotices() {
        return session == null ? null : session.failureNotices();
    }

    public Membership membership() {
        return membership;
    }

    /** Returns the ring's replicated group, or null while this node has no ring. */
    public RingGroup<S> ring() {
        return session == null ? null : session.ring();
    }

    public ManagerRole manager() {
        return session == null ? null : session.manager();
    }

    /** Returns what the application has created for the current ring. */
    public ManagerDuties duties() {
        return session.duties();
    }

    /** Returns the installed view, or null if there is none. */
    public RingView view() {
        return session == null ? null : session.ring().view();
    }

    /** Returns the manager, or null if this node knows of none. */
    public NodeRef leader() {
        return session == null ? null : session.ring().leader();
    }

    public boolean isManager() {
        return session != null && session.manager().isServing();
    }

    public boolean isKnownServer(PeerId peer) {
        return isMember(peer) || otherGroups.isMember(peer);
    }

    private boolean isMember(PeerId peer) {
        return session != null && session.ring().isMember(peer);
    }

    /** Returns true if the group number is that of the current ring, which uses its cluster instance ID on the wire. */
    public boolean isRingGroup(long group) {
        return session != null && group == session.ring().foundation();
    }

    /** Handles a message of the current ring's group, and corrects a sender whose idea of the members is outdated. */
    void onRingMessage(PeerId from, NodeRef sender, Message message) {
        session.ring().onMessage(from, sender, message);
        if (message instanceof Message.Heartbeat && session.ring().election().isLedBy(sender)) {
            watch.onManagersHeartbeat(sender);
        }
        border.turnAwayStranger(sender, message);
        membership.onRingMessage(sender, message);
    }

    // ---------------------------------------------------------------- failures and heartbeats

    void beat() {
        if (session != null) {
            session.manager().beat();
            session.ring().election().beat();
        }
        watch.beat();
    }

    /** Verifies another node's failure notice with this node's own detector. */
    void onFailureNotice(Message.Verdict notice) {
        if (!context.isSelf(notice.dead()) && isKnownServer(notice.dead().peer())) {
            context.detector().onNotice(notice);
        }
    }

    /**
     * Sends a failure notice if the failed node is a member. A multicast would keep it for as long as a voter of an
     * event is off.
     */
    public void announceFailure(Message.Verdict notice) {
        if (isMember(notice.dead().peer()) && context.policy().monitorsAllMembers()) {
            view().nodes().stream()
                    .filter(node -> !context.isSelf(node) && !context.health().isDead(node))
                    .forEach(node -> context.links().sendUnreliable(node, Links.NODE_GROUP, notice));
        } else if (isMember(notice.dead().peer())) {
            session.failureNotices().tell(notice, leader() == null || leader().sameStart(notice.dead()));
        }
    }

    void onDead(Death death) {
        if (session != null) {
            session.ring().onDead(death);
            session.manager().onDead(death.node());
            watch.onDead(death);
        }
    }

    void onSuspicionChanged() {
        if (session != null) {
            session.ring().election().probeSuccessors();
        }
    }

    void onAlive(NodeRef node) {
        if (session != null) {
            session.failureNotices().revoke(node.peer());
            session.ring().onAlive(node);
        }
    }

    /** Drops the state kept for a client or a joining node that has stopped responding. */
    void onPeerGone(NodeRef node) {
        if (session != null) {
            session.manager().onPeerGone(node);
            session.ring().group().outsiderGone(node.peer());
        }
    }

    /** Removes a member that an operator has declared permanently dead. */
    public void forget(NodeRef member) {
        for (NodeRef other : view().nodes()) {
            if (!context.isSelf(other)
                    && !other.sameStart(member)
                    && !session.ring().isDead(other.uid())) {
                context.links().send(other, Links.NODE_GROUP, new Message.Forgotten(member));
            }
        }
        forgetHere(member);
    }

    /** Obeys the command that another member has received from an operator. */
    void onForgotten(PeerId sender, NodeRef member) {
        if (isMember(sender)
                && !context.isSelf(member)
                && (isMember(member.peer())
                        || session.ring().awaitedJoiners().stream().anyMatch(member::sameStart))) {
            forgetHere(member);
        }
    }

    private void forgetHere(NodeRef member) {
        context.trace(
                TraceProtocol.RING,
                TraceKind.FORGOTTEN,
                Links.RING_GROUP,
                member.uid(),
                "an operator declared " + member + " permanently dead");
        session.ring().forget(member);
    }

    // ---------------------------------------------------------------- events of the session

    void onIncarnationReplaced(NodeRef older, boolean confirmedDead) {
        context.detector()
                .declare(older, confirmedDead ? Health.CONFIRMED_DEAD : Health.PRESUMED_DEAD, FailureCause.RESTARTED);
        border.onStartGone(older);
    }

    /** The stored replica has been read. It may consist of a snapshot, after which nothing is applied. */
    void onRingResumed() {
        storedRing.onChanged(session.ring());
    }

    /** The ring's state machine has applied an entry or a snapshot. */
    void onRingChanged() {
        storedRing.onChanged(session.ring());
        application.onRingChanged();
        onRolesChanged();
    }

    /** Updates the monitored peers and the published status, both of which depend on the nodes' roles. */
    public void onRolesChanged() {
        watch.monitorPeers();
        application.onStatusChanged();
    }

    /** Tells the failure detector whom to monitor now. */
    public void monitorPeers() {
        watch.monitorPeers();
    }

    // ---------------------------------------------------------------- opening and closing sessions

    private void openSession(PersistentState.Ring replica, Configuration initial) {
        closeSession();
        otherGroups.onRingEntered(replica.foundation());
        storedRing.enter(replica);
        session = new RingSession<>(context, this, replica, initial, newState.get(), verdictWatcher);
    }

    /** Returns the ring's state as of the last moment at which this node was a member, or null if it never was. */
    public S lastKnownState() {
        return membership.phase() == Membership.Phase.MEMBER ? session.ring().state() : stateOnLeaving;
    }

    private void closeSession() {
        if (session != null) {
            stateOnLeaving = lastKnownState();
            session.close();
            storedRing.leave(session.ring());
            session = null;
        }
    }

    private final class MembershipListener implements Membership.Listener {
        @Override
        public void onJoining(long logId, long instanceId) {
            context.doubt().onRefilled(logId);
            openSession(new PersistentState.Ring(instanceId, logId), null);
        }

        @Override
        public void onBootstrap(long logId, long instanceId, ElectionResult election) {
            context.doubt().onRefilled(logId);
            Configuration initial = new Configuration(0, 0, List.of(new Acceptor(context.self(), logId)), "");
            openSession(new PersistentState.Ring(instanceId, logId), initial);
            session.ring().election().onBootstrapped(election);
            session.ring().group().takeOver(1);
        }

        /**
         * Leaves the ring but keeps the replicas of other groups. Only such a group decides who may drop its replica,
         * or else a ring that wrongly evicts nodes could cost it two at once.
         */
        @Override
        public void onLeft() {
            closeSession();
            onRolesChanged();
        }

        @Override
        public ViewId view() {
            RingView view = RingParticipant.this.view();
            return view == null ? ViewId.NONE : view.id();
        }

        @Override
        public NodeRef manager() {
            return leader();
        }

        @Override
        public List<NodeRef> members() {
            return session == null ? List.of() : session.members();
        }

        @Override
        public long boundTo() {
            return otherGroups.boundTo() == 0 ? storedRing.boundTo() : otherGroups.boundTo();
        }

        @Override
        public boolean servesOtherGroup() {
            return !otherGroups.isEmpty();
        }

        @Override
        public boolean hasLeftLog() {
            return storedRing.hasLeftLog();
        }

        @Override
        public boolean hasUsersData() {
            return session != null && session.ring().state().hasUsersData();
        }

        @Override
        public void onReplaced(NodeRef refuser) {
            otherGroups.onReplaced(refuser);
        }
    }
}
