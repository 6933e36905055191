package org.gavel.protocol.membership;

import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageType;

/**
 * What reaches a node from outside its ring (protocol.md sections 4 and 8): nodes that look for one, the announcements of this and of another ring, former
 * members that do not know yet that the view has gone on without them, and the word that it has gone on without this one.
 */
public final class RingBorder {
    private final NodeContext context;
    private final RingParticipant<?> seat;
    private final LostHistory lostHistory;
    private final RingAbandonment abandonment;

    RingBorder(NodeContext context, RingParticipant<?> seat) {
        this.context = context;
        this.seat = seat;
        lostHistory = new LostHistory(context);
        abandonment = new RingAbandonment(context, seat);
    }

    /** A node that still counts itself in, though the view has gone on without it, is told so by the INM. */
    void turnAwayStranger(NodeRef sender, Message message) {
        if (message.type() == MessageType.HEARTBEAT || message.type() == MessageType.APPEND || message.type() == MessageType.PREPARE) {
            turnAway(sender);
        }
        if (message instanceof Message.Heartbeat heartbeat) {
            referToManager(sender, heartbeat.view());
        }
    }

    /** An evicted node behind a firewall hears no broadcast, and would follow a former manager for ever. */
    private void referToManager(NodeRef node, ViewId itsView) {
        RingGroup<?> ring = seat.ring();
        if (!seat.isManager() && ring.leader() != null && ring.view() != null && !ring.isMember(node.peer()) && ring.view().id().isNewerThan(itsView)) {
            context.links().sendUnreliable(node, Links.NODE_GROUP, new Message.Announce(ring.view().id(), ring.leader(), ring.view().size(), ring.state().hasUsersData()));
        }
    }

    /** It will give its copy up: so not before the ring can do without that, whoever ends next. */
    private void turnAway(NodeRef node) {
        RingGroup<?> ring = seat.ring();
        if (seat.isManager() && !ring.isPaused() && ring.view() != null && !ring.isMember(node.peer()) && ring.group().isDoneWithout(node)) {
            context.links().send(node, Links.RING_GROUP, new Message.Over(ring.view().id(), "view " + ring.view().id() + " does not include this node"));
        }
    }

    void onHello(Message.Hello hello) {
        seat.membership().discovery().onHello(hello);
        checkForRestart(hello.node());
        if (seat.isManager()) {
            seat.manager().otherRings().onHello(hello);
        }
        RingGroup<?> ring = seat.ring();
        if (ring != null && ring.view() != null && !hello.view().isNone() && hello.view().foundation() == ring.view().id().foundation()) {
            turnAway(hello.node());
            ring.onEpochOf(hello.node(), hello.view().epoch()); // It sends no heartbeats to a manager that its view lacks.
        }
    }

    void onHelloReply(Message.HelloReply reply) {
        seat.membership().discovery().onHelloReply(reply);
        if (reply.member() != null) {
            checkForRestart(reply.member());
        }
    }

    /**
     * While nobody leads a majority whoever hears a later start of a member finds out whether that member lives (protocol.md section 1): it may be one copy too few.
     */
    private void checkForRestart(NodeRef later) {
        RingGroup<?> ring = seat.ring();
        if (seat.view() == null || ring.isLed()) {
            return;
        }
        seat.view().member(later.uid()).filter(m -> !ring.isLost(m) || m.node().isFollowedBy(later) && !ring.isKnownEnded(m.node())).map(Member::node)
            .filter(m -> m.incarnation() < later.incarnation() && !context.isSelf(m)).ifPresent(older -> seat.manager().checkTwin(older, later));
    }

    public void onAnnounce(PeerId from, Message.Announce announce) {
        if (context.isSelf(announce.inm())) {
            return;
        }
        seat.membership().discovery().onAnnounce(announce);
        RingGroup<?> ring = seat.ring();
        if (ring == null || ring.view() == null || seat.membership().phase() != Membership.Phase.MEMBER) {
            return;
        }
        boolean foreign = announce.view().foundation() != ring.view().id().foundation();
        if (seat.isManager() && ring.isLed()) {
            seat.manager().otherRings().onAnnounce(announce);
        } else if (foreign && !ring.isLed()) {
            if (abandonment.onOtherRing()) {
                return; // nothing is lost with this ring, and there is another one
            }
            // A member may have been started again, and be with the other ring: it does not know that this one waits for its older start. All who hear this answer.
            context.links().broadcast(Links.NODE_GROUP, seat.membership().discovery().hello(ring.view().id()));
        } else if (foreign && from.equals(announce.inm().peer())) {
            // Where only seeds hear each other, the INMs of two rings may not: a member that hears the other's itself tells its own. What was passed on is not
            // passed on again: two members that take each other for the INM would do so for ever.
            context.links().sendUnreliable(ring.leader(), Links.NODE_GROUP, announce);
        }
        if (announce.view().isNewerThan(ring.view().id())) {
            // Perhaps we are only late, perhaps it goes on without us: the INM knows.
            context.links().sendUnreliable(announce.inm(), Links.NODE_GROUP, seat.membership().discovery().hello(ring.view().id()));
        }
    }

    /**
     * From the INM to a member or former one: the ring has dissolved, or a newer view goes on without it. On the ring's own group from a member: it has no copy of
     * that ring.
     */
    public void onOver(NodeRef sender, long group, Message.Over over) {
        RingGroup<?> ring = seat.ring();
        if (ring == null || seat.membership().phase() == Membership.Phase.JOINING) {
            return;
        }
        RingView view = ring.view();
        boolean noCopy = over.view().isNone() && group != Links.RING_GROUP;
        // An INM that has dissolved the ring has no copy, and may have said so first: then nobody leads here.
        boolean led = sender.equals(ring.leader()) || ring.leader() == null && view != null && view.inm().equals(sender.uid());
        boolean dissolved = over.view().isNone() && !noCopy && led;
        boolean newer = view != null && over.view().isNewerThan(view.id());
        if (dissolved || newer) {
            seat.membership().reset(over.reason());
        } else if (noCopy && view != null && view.contains(sender.peer())) {
            ring.onReplicaLost(sender, 0);
            if (!abandonment.onReplicaLost()) {
                ring.onNoCopy(sender);
            }
        } else if (view != null && !over.view().isNone()) {
            lostHistory.onTurnedAway(ring, over.view());
        }
    }

    /** A member that gave up its copy, perhaps because it did not know that the ring counts it already, asks to be taken in anew. */
    void onJoinRequest(NodeRef sender, Message.JoinRequest join) {
        RingView view = seat.view();
        if (view != null && sender.sameStart(join.node())) {
            seat.ring().onReplicaLost(join.node(), join.logId());
            if (!abandonment.onReplicaLost() && !view.contains(sender.uid())) {
                abandonment.onJoinerWaiting();
            }
        }
    }

    /** A member was started again: that start comes back as a newcomer only. */
    void onStartGone(NodeRef start) {
        if (seat.view() != null) {
            seat.ring().onReplicaLost(start, 0);
            context.host().atEndOfPass(abandonment::onReplicaLost);
        }
    }

    /** Who was asked for a member's start at its address, and is a later one of the same uid, has its port: that start is over. */
    void onProbeReply(Address from, PeerId answering) {
        RingView view = seat.view();
        if (view != null) {
            view.member(answering.uid()).map(Member::node).filter(m -> m.incarnation() < answering.incarnation() && context.links().current(m).address().equals(from)).ifPresent(this::onStartGone);
        }
    }
}
