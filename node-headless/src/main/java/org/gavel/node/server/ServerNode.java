package org.gavel.node.server;

import java.util.List;
import java.util.Optional;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.node.server.api.NodeApi;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.catalogue.ExternalCatalogue;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.context.NodeControl;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.node.server.context.NodeSummary;
import org.gavel.node.server.context.PersistentState;
import org.gavel.node.server.manager.AuctionDesk;
import org.gavel.node.server.manager.ManagerRole;
import org.gavel.node.server.membership.Membership;
import org.gavel.node.server.membership.RingGroup;
import org.gavel.node.server.recovery.Continuations;
import org.gavel.node.server.recovery.OwnCopy;
import org.gavel.node.server.replication.CommandMeter;
import org.gavel.node.server.replication.InvariantViolation;
import org.gavel.node.server.state.CatalogueItem;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.heartbeat.Death;
import org.gavel.protocol.heartbeat.DetectorListener;
import org.gavel.protocol.heartbeat.FailureDetector;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.heartbeat.HeartbeatSettings;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.link.LinkSettings;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.Message;

/**
 * One server node. It constructs the protocols of a process and connects them; {@link MessageDispatcher} delivers the
 * incoming messages. All methods must be called on the host's thread.
 *
 * <p>The node does not store its role. The ring's log records which node serves which auction, and each group knows its
 * leader.
 */
public final class ServerNode {
    private final NodeContext context;
    private final LinkLayer links;
    private final InboundGate gate;
    private final FailureDetector detector;
    private final Auctions auctions;
    private final RingParticipant participant;
    private final NodeApi api;
    private final OwnCopy ownCopy;
    private final Continuations continuations;
    private final MessageDispatcher dispatcher;
    private final NodeControl control;

    private CommandMeter meter = CommandMeter.NONE;

    /** Builds the node, which does nothing until {@link #start}. The host delivers datagrams to {@link #receiver}. */
    public ServerNode(NodeSettings settings, Host host, List<Item> items, NodeControl control) {
        this(settings, host, items, control, null);
    }

    /**
     * Builds a node that uses an external catalogue while it is the manager.
     *
     * @param database the way to that catalogue, or null for the built-in one
     */
    public ServerNode(NodeSettings settings, Host host, List<Item> items, NodeControl control, StoreExecutor database) {
        NodeRef self = new NodeRef(
                settings.uid(), settings.incarnation(), host.address(), settings.name(), settings.process());
        this.control = control;
        HeartbeatSettings timeouts = settings.timeouts();
        LinkSettings linkSettings = LinkSettings.DEFAULTS.withUnacknowledgedMs(timeouts.unacknowledgedMs());
        links = new LinkLayer(host, self, settings.cluster(), new LinkEvents(), linkSettings);
        detector = new FailureDetector(self, host, links, new DetectorEvents(), timeouts);
        context = new NodeContext(settings, self, host, links, detector, database, control);
        auctions = new Auctions(context, new AuctionsListener());
        participant = new RingParticipant(context, auctions, items, control, this::onStatusChanged);
        api = NodeApi.create(context, participant, auctions, links, control);
        gate = new InboundGate(links, api.health()::listing, context);
        ownCopy = new OwnCopy(context, participant, auctions, control.computer());
        continuations = new Continuations(context, participant, auctions, ownCopy);
        dispatcher = new MessageDispatcher(participant, auctions, detector, api, context, ownCopy, continuations);
    }

    public DatagramReceiver receiver() {
        return gate;
    }

    public NodeRef self() {
        return context.self();
    }

    /** Sets the meter for the commands of every auction that this node leads. Call it before {@link #start}. */
    public void measure(CommandMeter meter) {
        this.meter = meter;
    }

    /** Resumes from the stored state, or starts to search for a ring. */
    public void start() {
        context.trace(
                "discovery",
                TraceKind.START,
                Links.NODE_GROUP,
                context.self().uid(),
                "starts as " + context.self().name() + " at " + context.self().address());
        if (new PersistentState(context.host().store()).hasMoved(context.self().address())) {
            links.onMoved();
        }
        detector.start();
        auctions.resume();
        participant.start();
        gate.open();
    }

    /** Announces a graceful shutdown, so that the others need not wait for a timeout. The process exits afterwards. */
    public void announceShutdown() {
        detector.leave();
        api.watchers().sayGoodbye(context.self().peer());
        if (participant.view() != null) {
            for (NodeRef node : participant.view().nodes()) {
                if (!context.isSelf(node)) {
                    links.sendUnreliable(
                            node,
                            Links.NODE_GROUP,
                            new Message.Goodbye(context.self().peer()));
                }
            }
        }
    }

    /** Injects a fault as if a console had asked for it. */
    public void inject(InjectedFault fault) {
        api.faults().inject(fault);
    }

    /** Records a trace event and sends it to the monitors. */
    public void onTrace(TraceEvent event) {
        api.watchers().offer(event);
    }

    /** Returns a short summary for the terminal in which the node runs. */
    public NodeSummary summary() {
        return api.status().summary();
    }

    /** Adds the names of the ring's members and of this node's auctions to the index, for use in messages. */
    public void addNamesTo(NodeNameIndex names) {
        if (participant.view() != null) {
            participant.view().nodes().forEach(member -> names.learn(member.uid(), member.name()));
        }
        auctions.all().forEach(auction -> names.learnAuction(auction.number(), auction.auctionId()));
    }

    /** Returns the ring's catalogue, including sold items, or an empty list while it is unknown. */
    public List<Item> ringItems() {
        return summary().members().isEmpty()
                ? List.of()
                : participant.ring().state().items().stream()
                        .map(CatalogueItem::item)
                        .toList();
    }

    /** Returns a warning if this node has joined a cluster that does not match its {@code --catalogue}. */
    public Optional<String> catalogueMismatch() {
        return summary().members().isEmpty()
                ? Optional.empty()
                : ExternalCatalogue.mismatch(context, participant.ring().state());
    }

    // ---------------------------------------------------------------- for NodeInspection and tests

    NodeContext context() {
        return context;
    }

    RingParticipant participant() {
        return participant;
    }

    LinkLayer linkLayer() {
        return links;
    }

    Membership membership() {
        return participant.membership();
    }

    /** Returns null unless this node is a member of a ring or is joining one. */
    RingGroup ring() {
        return participant.ring();
    }

    ManagerRole manager() {
        return participant.manager();
    }

    AuctionDesk desk() {
        return participant.desk();
    }

    Auctions auctions() {
        return auctions;
    }

    FailureDetector detector() {
        return detector;
    }

    NodeApi api() {
        return api;
    }

    OwnCopy ownCopy() {
        return ownCopy;
    }

    boolean isManager() {
        return participant.isManager();
    }

    // ---------------------------------------------------------------- messages

    private final class LinkEvents implements LinkListener {
        @Override
        public void onMessage(PeerId from, Address address, long group, Message message) {
            // Only a rollback or a clone revives such an incarnation. It would start elections that it cannot win,
            // because the others send nothing to a dead node.
            if (context.policy().recoversByItself()
                    && group != Links.NODE_GROUP
                    && context.health().of(from) == Health.CONFIRMED_DEAD) {
                links.sendUnreliable(
                        address,
                        from,
                        Links.NODE_GROUP,
                        new Message.Refused(
                                Message.Refused.SUPERSEDED, "a later incarnation has used this node's data folder"));
                return;
            }
            detector.heard(from);

            try {
                dispatcher.dispatch(from, address, group, message);
            } catch (InvariantViolation contradiction) {
                control.onTwoHistories(contradiction);
                startOverInSameRing(contradiction.getMessage());
            }
        }

        @Override
        public int waitFactor(NodeRef peer) {
            return participant.watch().waitFactor(peer);
        }

        @Override
        public void onAnswer(PeerId peer) {
            detector.answered(peer);
        }

        @Override
        public void onOverdue(PeerId peer) {
            if (!participant.watch().isSettlingManager(peer)) {
                detector.hint(peer, FailureCause.UNACKNOWLEDGED);
            }
        }

        @Override
        public void onUnacknowledged(PeerId peer) {
            onOverdue(peer);
            if (!participant.isKnownServer(peer)) {
                dropNonMember(peer);
            }
        }

        @Override
        public void onCrashHint(PeerId peer) {
            detector.hint(peer, FailureCause.PORT_UNREACHABLE);
            if (!participant.isKnownServer(peer)) {
                dropNonMember(peer);
            }
        }

        @Override
        public void onUndelivered(NodeRef peer, long group, Message message) {
            // Senders recover from their own state: logs resend at once, the rest with heartbeats and requests.
            if (participant.isRingGroup(group)) {
                participant.ring().group().onUndelivered(peer);
            } else {
                auctions.onUndelivered(peer, group);
            }
        }

        @Override
        public void onTwin(Address at, boolean isSenior) {
            if (!isSenior) {
                control.onTwin(
                        "the node at " + at + " runs on a copy of this node's data folder, or on its original, and was"
                                + " started first; delete the folder that is the copy");
            }
        }

        @Override
        public void onOperatorsWord(String operator, Message command) {
            api.audit().onCommand(operator, command);
        }

        @Override
        public void onRoom(NodeRef peer) {
            if (participant.ring() != null) {
                participant.ring().group().onRoom(peer);
            }
            auctions.onRoom(peer);
        }
    }

    /** The node stays bound to its ring, so that it does not bootstrap another one if it is started alone. */
    private void startOverInSameRing(String reason) {
        long boundTo = new PersistentState(context.host().store()).boundTo();
        context.restarts().startOver(reason, store -> new PersistentState(store).bindTo(boundTo));
    }

    /** Drops the state kept for a client or a joining node that has stopped responding. */
    private void dropNonMember(PeerId peer) {
        api.watchers().remove(peer);
        api.queries().remove(peer);
        auctions.onPeerGone(peer);
        NodeRef node = new NodeRef(peer.uid(), peer.incarnation(), Address.NONE, "", ProcessIdentity.UNKNOWN);
        participant.onPeerGone(node);
        links.close(node);
    }

    // ---------------------------------------------------------------- failures and heartbeats

    private final class DetectorEvents implements DetectorListener {
        @Override
        public List<NodeRef> witnesses(NodeRef node) {
            return participant.watch().witnesses(node);
        }

        /**
         * A slow manager is not worth replacing, because the highest node ID gets that role back. An event's computers
         * all have the same work.
         */
        @Override
        public boolean couldReplace(NodeRef node) {
            return !context.policy().keepsSilentVoters()
                    && auctions.all().stream().anyMatch(auction -> auction.isLedBy(node));
        }

        @Override
        public void onSuspicionChanged(NodeRef node) {
            onStatusChanged();
        }

        @Override
        public void announce(Message.Verdict notice) {
            participant.announceFailure(notice);
        }

        @Override
        public void onDead(Death death) {
            auctions.onDead(death);
            participant.onDead(death);
            onStatusChanged();
        }

        @Override
        public void onAlive(NodeRef node) {
            ownCopy.onPeerReturned();
            participant.onAlive(node);
            auctions.onAlive(node);
            onStatusChanged();
        }

        @Override
        public void onBeat() {
            gate.beat();
            participant.beat();
            api.audit().beat();
            auctions.beat();
            ownCopy.beat();
            continuations.beat();
            api.replicas().beat();
            api.lostMachines().beat();
            api.eraser().beat();
            api.staleWebAddress().beat();
            api.status().publish();
        }
    }

    private void onStatusChanged() {
        api.status().changed();
    }

    // ---------------------------------------------------------------- events of the auctions

    private final class AuctionsListener implements Auctions.Listener {
        @Override
        public NodeRef inm() {
            return participant.leader();
        }

        @Override
        public RingState ringState() {
            return participant.membership().phase() == Membership.Phase.MEMBER
                    ? participant.ring().state()
                    : null;
        }

        @Override
        public RingState lastKnownRingState() {
            return participant.lastKnownState();
        }

        @Override
        public boolean isKnownEnded(NodeRef node) {
            return participant.membership().phase() == Membership.Phase.MEMBER
                    && participant.ring().isKnownEnded(node);
        }

        @Override
        public boolean isReplaced() {
            return participant.membership().isReplaced();
        }

        @Override
        public void onChanged() {
            participant.onRolesChanged();
        }

        @Override
        public void onCopy(AuctionGroup auction) {
            auction.group().measure(meter);
            control.onReplicaAssigned();
        }

        @Override
        public void onClientCut(PeerId client) {
            auctions.onPeerGone(client);
        }
    }
}
