package org.gavel.protocol.membership;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/**
 * This node's membership of one ring: the ring's replicated group, the manager's duties and the multicast of failure
 * notices. They are created and discarded together, so no state of a former ring is ever used.
 */
final class RingSession<S extends RingMachine> implements RingGroup.Listener {
    private final NodeContext context;
    private final RingParticipant<S> participant;
    private final RingGroup<S> ring;
    private final ManagerDuties duties;
    private final ManagerRole manager;
    private final Verdicts failureNotices;
    /** True while entries that an earlier process had already applied are replayed. */
    private boolean resuming;
    /** The members of the view that was installed last. */
    private List<NodeRef> members = List.of();

    /**
     * Opens a session.
     *
     * @param initial the configuration of a new ring; null if this node is joining or has a stored replica
     */
    RingSession(
            NodeContext context,
            RingParticipant<S> participant,
            PersistentState.Ring replica,
            Configuration initial,
            S state,
            VerdictWatcher verdictWatcher) {
        this.context = context;
        this.participant = participant;
        ring = new RingGroup<>(context, replica.foundation(), replica.logId(), initial, state, this);
        duties = participant.application().dutiesIn(ring);
        manager = new ManagerRole(context, ring, duties, participant::onIncarnationReplaced);
        failureNotices = new Verdicts(
                context, ring.links(), ring.group()::whenAppliedIsStored, participant::onFailureNotice, verdictWatcher);
    }

    /** Resumes from the replica that an earlier process stored. */
    void resume() {
        resuming = true;
        ring.resume();
        participant.onRingResumed();
        resuming = false;
    }

    void close() {
        manager.stop();
        failureNotices.close();
        ring.close();
    }

    RingGroup<S> ring() {
        return ring;
    }

    ManagerDuties duties() {
        return duties;
    }

    ManagerRole manager() {
        return manager;
    }

    Verdicts failureNotices() {
        return failureNotices;
    }

    List<NodeRef> members() {
        return members;
    }

    // ---------------------------------------------------------------- events of the ring

    @Override
    public void onRingApplied(LogEntry entry, byte[] outcome) {
        if (entry != null && entry.kind() == LogEntry.Kind.COMMAND && !onCommand(entry, outcome)) {
            return;
        }
        participant.onRingChanged();
    }

    @Override
    public void onView(RingView view) {
        if (!ring.hasThisNode()) {
            if (participant.membership().phase() == Membership.Phase.MEMBER) {
                failureNotices.leave(view);
                context.host().atEndOfPass(() -> leaveUnlessLeading(view));
            }
            return;
        }
        participant.membership().becomeMember(view.id());
        traceView(view);
        // An earlier process used this view's sequence numbers, which restart with the next view.
        if (!resuming && !context.policy().monitorsAllMembers()) {
            failureNotices.install(view);
        }
        closeLinksToFormerMembers(view);
        manager.onView(view);
        participant.watch().monitorPeers();
    }

    @Override
    public void onManager(boolean serving) {
        if (serving) {
            manager.start();
        } else {
            manager.stop();
        }
        participant.onRolesChanged();
    }

    @Override
    public void onCaughtUp(NodeRef learner) {
        manager.onCaughtUp(learner);
    }

    @Override
    public void onReconfigurationFailed() {
        manager.onReconfigurationFailed();
    }

    @Override
    public void onOverruled() {
        if (context.policy().recoversByItself()) {
            context.restarts().startOver("the event has continued without this node's copy");
            return;
        }
        context.host().atEndOfPass(() -> leave("an operator's command restarted the ring without this node's log"));
    }

    @Override
    public void onPaused() {
        manager.onPaused();
        participant.application().onStatusChanged();
    }

    /**
     * Closes the links to former members, because a link would resend unacknowledged messages to a dead node for ever.
     * A node that was evicted while alive gets a new link when it sends a message.
     */
    private void traceView(RingView view) {
        Host host = context.host();
        if (host.tracing()) {
            host.trace(TraceEvent.of(
                            host.wallClockMs(),
                            context.self().uid(),
                            TraceProtocol.RING.word(),
                            TraceKind.VIEW.word(),
                            Links.RING_GROUP,
                            view.inm(),
                            "installed view " + view.id() + " with " + Plurals.count(view.size(), "member"))
                    .with(view.id().foundation(), view.id().epoch(), view.id().number(), null));
        }
    }

    private void closeLinksToFormerMembers(RingView view) {
        members.stream().filter(n -> !view.contains(n.peer())).forEach(context.links()::close);
        members = view.nodes();
    }

    /**
     * Leaves the ring after a view without this node, unless this node leads it. A new manager may inherit such a view
     * from its predecessor and has to commit it. It stays in the ring, and its own first view includes it again.
     */
    private void leaveUnlessLeading(RingView view) {
        if (!ring.hasThisNode() && ring.group().role() == GroupStatus.Role.FOLLOWER) {
            leave("view " + view.id() + " does not include this node");
        }
    }

    private void leave(String reason) {
        if (participant.ring() == ring) { // Otherwise this session is already closed.
            participant.membership().reset(reason);
        }
    }

    /** Reacts to a committed command. Returns false if the command dissolves the ring. */
    private boolean onCommand(LogEntry entry, byte[] outcome) {
        Optional<Dissolution> dissolution = Dissolution.in(entry);
        if (dissolution.isEmpty()) {
            duties.onCommand(entry, outcome, manager.isServing());
        } else if (ring.state().hasUsersData()) {
            manager.otherRings().onDissolutionRejected();
        } else {
            onDissolved(dissolution.get().reason());
            return false;
        }
        return true;
    }

    private void onDissolved(String reason) {
        List<NodeRef> others = ring.view() == null ? List.of() : ring.view().nodes();
        if (manager.isServing()) {
            others.stream().filter(n -> !context.isSelf(n)).forEach(n -> context.links()
                    .send(n, Links.RING_GROUP, new Message.Over(ViewId.NONE, reason)));
        }
        context.host().atEndOfPass(() -> leave(reason));
    }
}
