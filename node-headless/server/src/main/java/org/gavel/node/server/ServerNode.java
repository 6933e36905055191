package org.gavel.node.server;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.node.server.api.CurrentRing;
import org.gavel.node.server.api.NodeApi;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.AuctioneerExit;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.catalogue.ExternalCatalogue;
import org.gavel.node.server.context.NodeControl;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.node.server.context.NodeSummary;
import org.gavel.node.server.manager.AuctionManager;
import org.gavel.node.server.recovery.Continuations;
import org.gavel.node.server.recovery.OwnCopy;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.membership.LeaderElection;
import org.gavel.protocol.membership.ManagerDuties;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.membership.Origin;
import org.gavel.protocol.membership.RingApplication;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.membership.RingNode;
import org.gavel.protocol.membership.RingParticipant;
import org.gavel.protocol.replication.CommandMeter;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.Message;

/**
 * One server node: a {@link RingNode} with the auction house on top. All methods must be called on the host's thread.
 *
 * <p>The node does not store its role. The ring's log records which node serves which auction, and each group knows its
 * leader.
 */
public final class ServerNode {
    private final RingNode<RingState> ringNode;
    private final NodeContext context;
    private final RingParticipant<RingState> participant;
    private final CurrentRing current;
    private final Auctions auctions;
    private final NodeApi api;
    private final OwnCopy ownCopy;
    private final Continuations continuations;
    private final MessageDispatcher dispatcher;
    private final NodeControl control;
    private final List<Item> items;
    private final StoreExecutor database;
    private CommandMeter meter = CommandMeter.NONE;
    /** Is null until a shutdown is requested. */
    private CompletableFuture<Void> shutdown;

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
        this.control = control;
        this.items = List.copyOf(items);
        this.database = database;
        ringNode = new RingNode<>(settings.ring(), host, control, RingState::new);
        context = ringNode.context();
        participant = ringNode.participant();
        current = new CurrentRing(participant, settings);
        auctions = new Auctions(context, settings.extendWindowMs(), new AuctionsListener());
        api = NodeApi.create(context, current, auctions, ringNode.links(), control);
        ownCopy = new OwnCopy(context, current, auctions, control.computer());
        continuations = new Continuations(context, current, auctions, ownCopy);
        dispatcher = new MessageDispatcher(ringNode, current, auctions, api, ownCopy, continuations);
        participant.attach(
                new Application(), new AuctionGroups(auctions, participant.membership(), api.lookups(), ownCopy));
    }

    public DatagramReceiver receiver() {
        return ringNode.receiver();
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
        ringNode.start();
    }

    /**
     * Announces a graceful shutdown, so that the others need not wait for a timeout. An auctioneer may first stay for a
     * while (see {@link AuctioneerExit}).
     *
     * @param announced runs when the announcement is ready to be sent; the process then exits
     */
    public void shutDown(Runnable announced) {
        if (shutdown == null) {
            shutdown = new CompletableFuture<>();
            AuctioneerExit.begin(context, auctions, () -> {
                ringNode.announceShutdown();
                shutdown.complete(null);
            });
        }
        shutdown.thenRun(announced);
    }

    /** Reports that the process has warmed up, so that the node's waits no longer allow for its start. */
    public void onWarmedUp() {
        context.detector().onStartUpEnded();
    }

    /** Injects a fault as if a console had asked for it. */
    public void inject(InjectedFault fault) {
        api.faults().inject(fault);
    }

    /** Returns the election in which this member can be a candidate: that of its auction, or else the manager's. */
    public LeaderElection election() {
        return auctions().current() == null
                ? ring().election()
                : auctions().current().election();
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

    /** Returns the ring's state, which callers must not change, once this node is a member. */
    public Optional<RingState> ringState() {
        return participant.membership().phase() == Membership.Phase.MEMBER
                ? Optional.of(participant.ring().state())
                : Optional.empty();
    }

    /** Returns a warning if this node has joined a cluster that does not match its {@code --catalogue}. */
    public Optional<String> catalogueMismatch() {
        return summary().members().isEmpty()
                ? Optional.empty()
                : ExternalCatalogue.mismatch(
                        context, database, participant.ring().state());
    }

    // ---------------------------------------------------------------- for NodeInspection and tests

    NodeContext context() {
        return context;
    }

    RingParticipant<RingState> participant() {
        return participant;
    }

    LinkLayer linkLayer() {
        return ringNode.links();
    }

    Membership membership() {
        return participant.membership();
    }

    /** Returns null unless this node is a member of a ring or is joining one. */
    RingGroup<RingState> ring() {
        return participant.ring();
    }

    AuctionManager auctionManager() {
        return current.auctionManager();
    }

    Auctions auctions() {
        return auctions;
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

    // ---------------------------------------------------------------- events of the ring

    private final class Application implements RingApplication<RingState> {
        @Override
        public ManagerDuties dutiesIn(RingGroup<RingState> ring) {
            return new AuctionManager(context, current.settings(), ring, items, database);
        }

        @Override
        public boolean intercept(Origin from, Message message) {
            return dispatcher.handleContinuation(from, message);
        }

        @Override
        public void onHeartbeat(Origin from, Message.Heartbeat heartbeat) {
            dispatcher.onHeartbeat(from, heartbeat);
        }

        @Override
        public void onOperatorsCommand(String operator, Message command) {
            api.audit().onCommand(operator, command);
        }

        @Override
        public void onRingChanged() {
            auctions.onRingChanged();
            control.onRingChanged();
        }

        @Override
        public void onStatusChanged() {
            api.status().changed();
        }

        @Override
        public void onBeat() {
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

        @Override
        public void onPeerGone(PeerId peer) {
            api.watchers().remove(peer);
            api.queries().remove(peer);
            auctions.onPeerGone(peer);
        }

        @Override
        public void onShutdown() {
            api.watchers().sayGoodbye(context.self().peer());
        }

        @Override
        public Optional<ClusterListing> listing() {
            return Optional.of(api.health().listing());
        }
    }

    // ---------------------------------------------------------------- events of the auctions

    private final class AuctionsListener implements Auctions.Listener {
        @Override
        public void writeRingsLog() {
            if (participant.ring() != null) {
                participant.ring().group().flush();
            }
        }

        @Override
        public NodeRef inm() {
            return participant.leader();
        }

        @Override
        public RingState ringState() {
            return ServerNode.this.ringState().orElse(null);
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
        public void onDeliveriesChanged() {
            api.status().progressed();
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
