package org.gavel.node.server;

import org.gavel.node.server.api.CurrentRing;
import org.gavel.node.server.api.LookupHandler;
import org.gavel.node.server.api.NodeApi;
import org.gavel.node.server.api.RingHealth;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.recovery.Continuations;
import org.gavel.node.server.recovery.OwnCopy;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.MessageRouter;
import org.gavel.protocol.membership.Origin;
import org.gavel.protocol.membership.RingNode;
import org.gavel.protocol.membership.RingParticipant;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.wire.Message;

/** Adds the auction house's handlers to the {@link MessageRouter}. They run after the ring's own. */
final class MessageDispatcher {
    private final RingParticipant<RingState> participant;
    private final CurrentRing current;
    private final Auctions auctions;
    private final RingHealth health;
    private final OwnCopy own;
    private final Continuations continuations;

    MessageDispatcher(
            RingNode<RingState> node,
            CurrentRing current,
            Auctions auctions,
            NodeApi api,
            OwnCopy own,
            Continuations continuations) {
        this.current = current;
        this.auctions = auctions;
        this.own = own;
        this.continuations = continuations;
        participant = node.participant();
        health = api.health();
        MessageRouter router = node.router();
        LookupHandler lookups = api.lookups();
        LossResponder losses = new LossResponder(node.context(), current, auctions);

        // What discovery shows about other nodes
        router.on(Message.Hello.class, (from, hello) -> api.leftovers().onHello(hello, current.view()));
        router.on(Message.Hello.class, (from, hello) -> health.views().onHello(hello));
        router.on(Message.HelloReply.class, (from, reply) -> health.views().onHelloReply(reply));
        router.on(Message.Refused.class, (from, refused) -> {
            if (refused.code().equals(Message.Refused.OTHER_VERSION)) {
                own.onOtherVersion(from.address());
            }
        });
        router.on(Message.LossQuery.class, (from, query) -> losses.onQuery(from.node(), from.group(), query));

        // Between the manager and the nodes of an auction
        router.on(AuctionMessage.Assign.class, (from, assign) -> auctions.onAssign(from.node(), from.group(), assign));
        router.on(
                AuctionMessage.Recover.class,
                (from, recover) -> auctions.onRecover(from.node(), from.group(), recover));
        router.onManager(AuctionMessage.AssignReply.class, (from, reply) -> current.auctionManager()
                .onAssignReply(from.node(), reply));
        router.onManager(AuctionMessage.ActiveReport.class, this::onActiveReport);
        router.onManager(AuctionMessage.NeedMember.class, (from, need) -> current.auctionManager()
                .onNeedMember(from.node(), need));
        router.onManager(
                AuctionMessage.Finished.class,
                (from, finished) -> current.auctionManager().settlement().onFinished(from.node(), finished));

        // Clients, operators and monitors
        router.on(AuctionMessage.Lookup.class, (from, lookup) -> lookups.onLookup(from.node(), lookup));
        router.on(AuctionMessage.LookupReply.class, (from, reply) -> lookups.onLookupReply(reply));
        router.on(AuctionMessage.LookupReply.class, (from, reply) -> auctions.onActiveNamed(reply));
        router.on(
                AuctionMessage.Request.class, (from, request) -> api.requests().onRequest(from.node(), request));
        router.on(Message.Goodbye.class, (from, goodbye) -> auctions.all()
                .forEach(auction -> auction.auctioneerRole().onGoodbye(from.node())));
        router.on(Message.Fault.class, (from, fault) -> api.faults().onFault(from.node(), fault));
        router.on(Message.KeptDown.class, (from, news) -> health.keptDown().onKeptDown(news));
        router.on(Message.FaultSurvey.class, (from, survey) -> api.faults()
                .onSurvey(from.node(), survey, health.keptDown()));
        router.on(Message.Subscribe.class, (from, subscribe) -> api.status().onSubscribe(from.node(), subscribe));
        router.on(Message.Recall.class, (from, recall) -> api.watchers().recall(from.node(), recall));
        router.on(AuctionMessage.CopyReport.class, (from, report) -> api.replicas()
                .onReport(from.node(), report));
    }

    /**
     * Handles what also concerns a node that has stopped voting, and returns true if the message needs nothing more.
     */
    boolean handleContinuation(Origin from, Message message) {
        if (message instanceof AuctionMessage.Request request) {
            return continuations.onRequest(from.node(), request);
        } else if (message instanceof AuctionMessage.Reply reply) {
            continuations.onReply(reply);
        }
        switch (message.type()) {
            case ANNOUNCE -> continuations.onViewHeard(((Message.Announce) message).view());
            case HELLO -> continuations.onViewHeard(((Message.Hello) message).view());
            case HELLO_REPLY -> continuations.onViewHeard(((Message.HelloReply) message).view());
            case OVER -> {
                if (from.group() == Links.RING_GROUP) {
                    continuations.onViewHeard(((Message.Over) message).view());
                }
            }
            default -> {}
        }
        return false;
    }

    void onHeartbeat(Origin from, Message.Heartbeat heartbeat) {
        if (participant.isRingGroup(from.group())) {
            own.onHeartbeat(current.ring().group(), heartbeat);
            health.views().onHeartbeat(from.node(), heartbeat);
        } else if (auctions.byNumber(from.group()) != null) {
            own.onHeartbeat(auctions.byNumber(from.group()).group(), heartbeat);
        }
    }

    /** The manager itself monitors every follower that the auctioneer's report does not list. */
    private void onActiveReport(Origin from, AuctionMessage.ActiveReport report) {
        current.auctionManager().onActiveReport(from.node(), report);
        participant.monitorPeers();
    }
}
