package org.gavel.node.server;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.gavel.node.server.api.LookupHandler;
import org.gavel.node.server.api.NodeApi;
import org.gavel.node.server.api.RingHealth;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.context.NodeRestarts;
import org.gavel.node.server.manager.ManagerRole;
import org.gavel.node.server.recovery.Continuations;
import org.gavel.node.server.recovery.OwnCopy;
import org.gavel.node.server.replication.ReplicatedGroup;
import org.gavel.protocol.heartbeat.FailureDetector;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageType;

/**
 * Delivers each incoming message to its handler. The constructor holds the table from message type to handler.
 *
 * <p>A message whose type is not in the table belongs to a group, and its group number selects the recipient: the
 * bootstrap election, the ring or an auction. Bids, log replication, heartbeats and election tokens take that route.
 */
final class MessageDispatcher {
    /**
     * Says where a message came from.
     *
     * @param address the source address of the datagram, which differs from the view's if the sender has moved
     */
    private record Origin(NodeRef node, Address address, long group) {
        PeerId peer() {
            return node.peer();
        }
    }

    private final Map<MessageType, BiConsumer<Origin, Message>> handlers = new EnumMap<>(MessageType.class);
    private final RingParticipant participant;
    private final Auctions auctions;
    private final FailureDetector detector;
    private final LookupHandler lookups;
    private final RingHealth health;
    private final OwnCopy own;
    private final NodeRestarts restarts;
    private final Continuations continuations;

    MessageDispatcher(
            RingParticipant participant,
            Auctions auctions,
            FailureDetector detector,
            NodeApi api,
            NodeContext context,
            OwnCopy own,
            Continuations continuations) {
        this.own = own;
        restarts = context.restarts();
        this.continuations = continuations;
        this.participant = participant;
        this.auctions = auctions;
        this.detector = detector;
        lookups = api.lookups();
        health = api.health();
        RingBorder border = participant.border();
        LossResponder losses = new LossResponder(context, participant, auctions);

        // Discovery and membership
        on(Message.Hello.class, (from, hello) -> border.onHello(hello));
        on(Message.Hello.class, (from, hello) -> api.leftovers().onHello(hello, participant.view()));
        on(Message.Hello.class, (from, hello) -> api.health().views().onHello(hello));
        on(Message.HelloReply.class, (from, reply) -> border.onHelloReply(reply));
        on(Message.HelloReply.class, (from, reply) -> api.health().views().onHelloReply(reply));
        on(Message.Announce.class, (from, announce) -> border.onAnnounce(from.peer(), announce));
        on(Message.Refused.class, (from, refused) -> participant.membership().onRefused(from.node(), refused));
        on(Message.Refused.class, (from, refused) -> {
            if (refused.code().equals("version")) {
                own.onOtherVersion(from.address());
            }
        });
        onManager(
                Message.JoinRequest.class, (from, join) -> participant.manager().onJoinRequest(from.node(), join));
        on(Message.JoinRequest.class, (from, join) -> border.onJoinRequest(from.node(), join));
        on(Message.Over.class, this::onOver);
        on(Message.LossQuery.class, (from, query) -> losses.onQuery(from.node(), from.group(), query));

        // Failure detection
        on(Message.Probe.class, this::toDetector);
        on(Message.ProbeRequest.class, this::toDetector);
        on(Message.Overdue.class, this::onOverdue);
        on(Message.Unreachable.class, this::toDetector);
        on(Message.Goodbye.class, this::toDetector);
        on(Message.ProbeReply.class, this::onProbeReply);
        on(Message.Verdict.class, (from, notice) -> participant.onFailureNotice(notice));
        on(Message.Forgotten.class, (from, forgotten) -> participant.onForgotten(from.peer(), forgotten.node()));
        on(Message.Multicast.class, this::toFailureNotices);
        on(Message.MulticastAck.class, this::toFailureNotices);
        on(Message.Stability.class, this::toFailureNotices);

        // Between the manager and the nodes of an auction
        on(Message.Assign.class, (from, assign) -> auctions.onAssign(from.node(), from.group(), assign));
        on(Message.Recover.class, (from, recover) -> auctions.onRecover(from.node(), from.group(), recover));
        onManager(Message.AssignReply.class, (from, reply) -> participant.desk().onAssignReply(from.node(), reply));
        onManager(Message.ActiveReport.class, this::onActiveReport);
        onManager(Message.NeedMember.class, (from, need) -> participant.desk().onNeedMember(from.node(), need));
        onManager(Message.Finished.class, (from, finished) -> participant.desk().onFinished(from.node(), finished));

        // Clients, operators and monitors
        on(Message.Lookup.class, (from, lookup) -> lookups.onLookup(from.node(), lookup));
        on(Message.LookupReply.class, (from, reply) -> lookups.onLookupReply(reply));
        on(Message.LookupReply.class, (from, reply) -> auctions.onActiveNamed(reply));
        on(Message.Request.class, (from, request) -> api.requests().onRequest(from.node(), request));
        on(Message.Fault.class, (from, fault) -> api.faults().onFault(from.node(), fault));
        on(Message.KeptDown.class, (from, news) -> health.keptDown().onKeptDown(news));
        on(Message.FaultSurvey.class, (from, survey) -> api.faults().onSurvey(from.node(), survey, health.keptDown()));
        on(Message.Subscribe.class, (from, subscribe) -> api.status().onSubscribe(from.node(), subscribe));
        on(Message.Recall.class, (from, recall) -> api.watchers().recall(from.node(), recall));
        on(Message.CopyReport.class, (from, report) -> api.replicas().onReport(from.node(), report));
    }

    /** Registers a handler. Several handlers of one message run in the order in which they were registered. */
    private <M extends Message> void on(Class<M> messageClass, BiConsumer<Origin, M> handler) {
        MessageType type = Arrays.stream(MessageType.values())
                .filter(candidate -> candidate.record() == messageClass)
                .findFirst()
                .orElseThrow();
        handlers.merge(type, (from, message) -> handler.accept(from, messageClass.cast(message)), BiConsumer::andThen);
    }

    /** Registers a handler that runs only while this node is the manager. */
    private <M extends Message> void onManager(Class<M> messageClass, BiConsumer<Origin, M> handler) {
        on(messageClass, (from, message) -> {
            if (participant.isManager()) {
                handler.accept(from, message);
            }
        });
    }

    void dispatch(PeerId from, Address address, long group, Message message) {
        NodeRef sender = sender(from, address);
        if (restarts.isEnding() || handleContinuation(sender, group, message) || !restarts.isRunning()) {
            return;
        }
        if (message instanceof Message.Heartbeat heartbeat) {
            replicaOf(group).ifPresent(log -> own.onHeartbeat(log, heartbeat));
        }
        BiConsumer<Origin, Message> handler = handlers.get(message.type());
        if (handler != null) {
            handler.accept(new Origin(sender, address, group), message);
        } else if (group == Links.NODE_GROUP) {
            participant.membership().onElection(from, message);
        } else if (participant.isRingGroup(group)) {
            if (message instanceof Message.Heartbeat heartbeat) {
                health.views().onHeartbeat(sender, heartbeat);
            }
            participant.onRingMessage(from, sender, message);
        } else if (!(message instanceof Message.Attach && lookups.answerAttachWithResult(sender, group))) {
            auctions.onMessage(from, sender, group, message);
        }
    }

    /**
     * Handles what also concerns a node that has stopped voting, and returns true if the message needs nothing more.
     */
    private boolean handleContinuation(NodeRef sender, long group, Message message) {
        switch (message.type()) {
            case REQUEST -> {
                return continuations.onRequest(sender, (Message.Request) message);
            }
            case REPLY -> continuations.onReply((Message.Reply) message);
            case ANNOUNCE -> continuations.onViewHeard(((Message.Announce) message).view());
            case HELLO -> continuations.onViewHeard(((Message.Hello) message).view());
            case HELLO_REPLY -> continuations.onViewHeard(((Message.HelloReply) message).view());
            case OVER -> {
                if (group == Links.RING_GROUP) {
                    continuations.onViewHeard(((Message.Over) message).view());
                }
            }
            default -> {}
        }
        return false;
    }

    private Optional<ReplicatedGroup> replicaOf(long group) {
        return participant.isRingGroup(group)
                ? Optional.of(participant.ring().group())
                : Optional.ofNullable(auctions.byNumber(group)).map(AuctionGroup::group);
    }

    /** Returns the sender as the view lists it, or a nameless reference if it is not a member. */
    private NodeRef sender(PeerId from, Address address) {
        RingView view = participant.view();
        if (view != null && view.contains(from)) {
            return view.member(from.uid()).orElseThrow().node();
        }
        return new NodeRef(from.uid(), from.incarnation(), address, "", ProcessIdentity.UNKNOWN);
    }

    private void onOver(Origin from, Message.Over over) {
        if (from.group() == Links.RING_GROUP || participant.isRingGroup(from.group())) {
            participant.border().onOver(from.node(), from.group(), over);
        } else {
            auctions.onOver(
                    from.node(), from.group(), over, participant.membership().isReplaced());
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
            detector.onQuestion(from.node(), question);
        }
    }

    private void toDetector(Origin from, Message message) {
        detector.onMessage(from.peer(), from.address(), message);
    }

    private void toFailureNotices(Origin from, Message message) {
        if (participant.isRingGroup(from.group())) {
            participant.failureNotices().onMessage(from.peer(), message);
        }
    }

    /** The manager itself monitors every follower that the auctioneer's report does not list. */
    private void onActiveReport(Origin from, Message.ActiveReport report) {
        participant.desk().onActiveReport(from.node(), report);
        participant.watch().monitorPeers();
    }
}
