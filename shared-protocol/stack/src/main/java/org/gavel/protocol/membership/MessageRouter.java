package org.gavel.protocol.membership;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.context.NodeRestarts;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Message;

/**
 * Delivers each incoming message to its handler. The constructor holds the ring's part of the table from message type
 * to handler, and an application adds its own.
 *
 * <p>A message whose type is not in the table belongs to a group, and its group number selects the recipient: the
 * bootstrap election, the ring or another group. Log replication, heartbeats and election tokens take that route.
 */
public final class MessageRouter {
    private final Map<Class<?>, BiConsumer<Origin, Message>> handlers = new HashMap<>();
    private final NodeContext context;
    private final RingParticipant<?> participant;

    MessageRouter(NodeContext context, RingParticipant<?> participant) {
        this.context = context;
        this.participant = participant;
        RingBorder border = participant.border();

        // Discovery and membership
        on(Message.Hello.class, (from, hello) -> border.onHello(hello));
        on(Message.HelloReply.class, (from, reply) -> border.onHelloReply(reply));
        on(Message.Announce.class, (from, announce) -> border.onAnnounce(from.peer(), announce));
        on(Message.Refused.class, (from, refused) -> participant.membership().onRefused(from.node(), refused));
        onManager(
                Message.JoinRequest.class, (from, join) -> participant.manager().onJoinRequest(join));
        on(Message.JoinRequest.class, (from, join) -> border.onJoinRequest(from.node(), join));
        on(Message.Over.class, this::onOver);

        // Failure detection
        on(Message.Probe.class, this::toDetector);
        on(Message.ProbeRequest.class, this::toDetector);
        on(Message.Overdue.class, this::onOverdue);
        on(Message.Unreachable.class, this::toDetector);
        on(Message.Goodbye.class, this::toDetector);
        on(Message.Fitness.class, this::toDetector);
        on(Message.ProbeReply.class, this::onProbeReply);
        on(Message.Verdict.class, (from, notice) -> participant.onFailureNotice(notice));
        on(Message.Forgotten.class, (from, forgotten) -> participant.onForgotten(from.peer(), forgotten.node()));
        on(Message.Multicast.class, this::toFailureNotices);
        on(Message.MulticastAck.class, this::toFailureNotices);
        on(Message.Stability.class, this::toFailureNotices);
    }

    /** Registers a handler. Several handlers of one message run in the order in which they were registered. */
    public <M extends Message> void on(Class<M> messageClass, BiConsumer<Origin, M> handler) {
        handlers.merge(
                messageClass, (from, message) -> handler.accept(from, messageClass.cast(message)), BiConsumer::andThen);
    }

    /** Registers a handler that runs only while this node is the manager. */
    public <M extends Message> void onManager(Class<M> messageClass, BiConsumer<Origin, M> handler) {
        on(messageClass, (from, message) -> {
            if (participant.isManager()) {
                handler.accept(from, message);
            }
        });
    }

    void route(PeerId sender, Address address, long group, Message message) {
        Origin from = new Origin(nodeOf(sender, address), address, group);
        NodeRestarts restarts = context.restarts();
        if (restarts.isEnding() || participant.application().intercept(from, message) || !restarts.isRunning()) {
            return;
        }
        if (message instanceof Message.Heartbeat heartbeat) {
            participant.application().onHeartbeat(from, heartbeat);
        }
        BiConsumer<Origin, Message> handler = handlers.get(message.getClass());
        if (handler != null) {
            handler.accept(from, message);
        } else if (group == Links.NODE_GROUP) {
            participant.membership().onElection(sender, message);
        } else if (participant.isRingGroup(group)) {
            participant.onRingMessage(sender, from.node(), message);
        } else {
            participant.otherGroups().onMessage(from, message);
        }
    }

    private NodeRef nodeOf(PeerId sender, Address address) {
        RingView view = participant.view();
        if (view != null && view.contains(sender)) {
            return view.member(sender.uid()).orElseThrow().node();
        }
        return new NodeRef(sender.uid(), sender.incarnation(), address, "", ProcessIdentity.UNKNOWN);
    }

    private void onOver(Origin from, Message.Over over) {
        if (from.group() == Links.RING_GROUP || participant.isRingGroup(from.group())) {
            participant.border().onOver(from.node(), from.group(), over);
        } else {
            participant.otherGroups().onMessage(from, over);
        }
    }

    /** A probe reply answers either the check for a duplicate node ID or a probe of the failure detector. */
    private void onProbeReply(Origin from, Message.ProbeReply reply) {
        participant.border().onProbeReply(from.address(), from.peer());
        ManagerRole manager = participant.manager();
        if (manager == null || !manager.onProbeReply(reply)) {
            toDetector(from, reply);
        }
    }

    private void onOverdue(Origin from, Message.Overdue question) {
        if (participant.isKnownServer(from.peer())) {
            context.detector().onQuestion(from.node(), question);
        }
    }

    private void toDetector(Origin from, Message message) {
        context.detector().onMessage(from.peer(), from.address(), message);
    }

    private void toFailureNotices(Origin from, Message message) {
        if (participant.isRingGroup(from.group())) {
            participant.failureNotices().onMessage(from.peer(), message);
        }
    }
}
