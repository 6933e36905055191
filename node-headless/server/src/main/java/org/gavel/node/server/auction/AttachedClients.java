package org.gavel.node.server.auction;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.DetachReason;
import org.gavel.protocol.monitor.DeliveryReport;
import org.gavel.protocol.multicast.TotalOrderMulticast;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Message;

/** The clients that follow an auction. They receive its committed log by total-order multicast. */
final class AttachedClients {
    /** The most participants that can be attached to one auction. */
    static final int ATTACHED_MAX = 10_000;

    /** A client allows its auctioneer as many. */
    private static final int MISSED_HEARTBEATS_MAX = 3;

    private final NodeContext context;
    private final Auctions.Listener node;
    private final AuctionReplica replica;
    private final ReplicatedGroup log;

    private final DeliveryTrace trace;
    private final Map<PeerId, AttachedClient> attached = new LinkedHashMap<>();
    /** The highest index that each attached client has acknowledged. */
    private final Map<PeerId, Long> deliveredUpTo = new LinkedHashMap<>();
    /**
     * The first command of each client that was turned away because too many were in flight. A client sends a command
     * only once to each auctioneer, so the last command of a session would never come again unless it is requested.
     */
    private final Map<PeerId, Message.ResendFrom> turnedAway = new LinkedHashMap<>();

    /** This is null unless this node is the auctioneer. */
    private TotalOrderMulticast delivery;

    AttachedClients(NodeContext context, Auctions.Listener node, AuctionReplica replica) {
        this.context = context;
        this.node = node;
        this.replica = replica;
        log = replica.log();
        trace = new DeliveryTrace(context, replica, this::isCrowd, node::onDeliveriesChanged);
    }

    void start() {
        delivery = new TotalOrderMulticast(context.links(), replica.number(), log, this::onTooSlow);
    }

    void stop() {
        for (NodeRef client : all()) {
            detach(
                    client,
                    DetachReason.NOT_AUCTIONEER,
                    "this node is no longer the auctioneer of " + replica.auctionId());
        }
        attached.clear();
        deliveredUpTo.clear();
        turnedAway.clear();
        delivery = null;
    }

    Collection<NodeRef> all() {
        return attached.values().stream().map(AttachedClient::ref).toList();
    }

    /** Returns the client under the name by which people know it, or null if it is not attached. */
    NodeRef find(PeerId peer) {
        AttachedClient client = attached.get(peer);
        return client == null ? null : client.named();
    }

    boolean contains(PeerId peer) {
        return attached.containsKey(peer);
    }

    private boolean isCrowd() {
        return showsMoreThan(DeliveryReport.CLIENTS_MAX);
    }

    boolean showsMoreThan(int count) {
        return attached.values().stream()
                .filter(AttachedClient::isWorthShowing)
                .skip(count)
                .findAny()
                .isPresent();
    }

    /** Describes a few of the clients that respond. Web nodes and bidders come before those who only watch. */
    DeliveryReport report() {
        List<AttachedClient> responding = attached.values().stream()
                .filter(client -> client.isWorthShowing() && responds(client))
                .toList();
        Set<AttachedClient> chosen = responding.stream()
                .sorted(Comparator.comparing(AttachedClient::part))
                .limit(DeliveryReport.CLIENTS_MAX)
                .collect(Collectors.toSet());
        return new DeliveryReport(
                responding.stream()
                        .filter(chosen::contains)
                        .map(AttachedClient::report)
                        .toList(),
                responding.size() - chosen.size());
    }

    /** A client that has vanished is dropped only once an entry goes unacknowledged, but its heartbeats stop before. */
    private boolean responds(AttachedClient client) {
        long heartbeatMs =
                Math.max(ClientSettings.HEARTBEAT_MS, context.settings().heartbeatMs());
        return context.links().silentMs(client.ref().peer()) <= MISSED_HEARTBEATS_MAX * heartbeatMs;
    }

    /** Counts the phones behind a web node. */
    void onSubmitted(NodeRef sender, Message.Submit submit) {
        RelayedBid.in(submit.bytes()).ifPresent(bid -> Optional.ofNullable(attached.get(sender.peer()))
                .ifPresent(client -> client.onGuest(bid.guest())));
    }

    int participants() {
        return delivery == null ? 0 : delivery.participants();
    }

    int acknowledgements() {
        return deliveredUpTo.size();
    }

    void onAttach(NodeRef client, AuctionMessage.Attach attach, Supplier<Message.Notice> pausedNotice) {
        if (delivery == null) {
            detachAsNotAuctioneer(client);
            return;
        }
        if (attached.size() >= ATTACHED_MAX && !attached.containsKey(client.peer())) {
            detach(
                    client,
                    DetachReason.REFUSED,
                    replica.auctionId() + " has reached its limit of " + ATTACHED_MAX
                            + " participants; try again later");
            return;
        }
        long applied = log.committedIndex();
        long from = attach.fromIndex();
        boolean resumes = from > 0 && from >= log.firstIndex() && from <= applied + 1;
        long next = resumes ? from : applied + 1;
        String snapshot = resumes ? "" : replica.state().snapshot().toJson();
        AttachedClient served =
                Objects.requireNonNullElseGet(attached.get(client.peer()), () -> new AttachedClient(replica, trace));
        Message answer = new AuctionMessage.Attached(replica.auctionId(), context.self(), next, snapshot);
        if (!context.links().send(client, replica.number(), answer, served)) {
            return; // The send window is full. The client will ask again.
        }
        served.onAttach(client, attach);
        attached.put(client.peer(), served);
        if (replica.isPaused()) {
            send(client, pausedNotice.get());
        }
        delivery.attach(client, next, served);
        deliver();
        onCameOrWent();
    }

    /** The size of a crowd can wait for the next heartbeat. */
    private void onCameOrWent() {
        if (!isCrowd()) {
            node.onDeliveriesChanged();
        }
    }

    void deliver() {
        if (delivery != null) {
            delivery.committed(replica.clock().nowMs());
        }
    }

    /** Records an acknowledgement, and returns false if its sender is not attached. */
    boolean onDeliveredUpTo(NodeRef client, Message.DeliveredUpTo acknowledgement) {
        boolean isAttached = attached.containsKey(client.peer());
        if (isAttached) {
            deliveredUpTo.merge(client.peer(), acknowledgement.index(), Math::max);
        }
        return isAttached;
    }

    boolean haveAcknowledged(long index) {
        return attached.keySet().stream().allMatch(peer -> deliveredUpTo.getOrDefault(peer, 0L) >= index);
    }

    void onRoom(NodeRef peer) {
        if (attached.containsKey(peer.peer())) {
            delivery.onRoom(peer);
        }
    }

    void onPeerGone(PeerId peer) {
        if (attached.remove(peer) != null) {
            delivery.detach(peer);
            onCameOrWent();
        }
        deliveredUpTo.remove(peer);
    }

    void rememberTurnedAway(NodeRef client, Message.Submit submit) {
        if (attached.containsKey(client.peer())) {
            turnedAway.merge(
                    client.peer(),
                    new Message.ResendFrom(submit.session(), submit.sequence()),
                    (first, next) -> first.session() == next.session() ? first : next);
        }
    }

    void requestTurnedAwayCommands() {
        turnedAway.keySet().retainAll(attached.keySet());
        turnedAway.entrySet().removeIf(request -> send(find(request.getKey()), request.getValue()));
    }

    private void onTooSlow(NodeRef client) {
        attached.remove(client.peer());
        deliveredUpTo.remove(client.peer());
        context.trace(
                TraceProtocol.MULTICAST,
                TraceKind.CUT,
                replica.number(),
                client.uid(),
                "disconnected a participant that fell too far behind; it will rejoin and catch up");
        context.links().close(client);
        node.onClientCut(client.peer());
        context.links()
                .sendUnreliable(
                        client,
                        replica.number(),
                        DetachReason.DROPPED.message(
                                replica.auctionId(),
                                "this client fell too far behind and was disconnected; rejoin to continue"));
    }

    void detachAsNotAuctioneer(NodeRef client) {
        detach(client, DetachReason.NOT_AUCTIONEER, "this node is not the auctioneer of " + replica.auctionId());
    }

    void detach(NodeRef client, DetachReason reason, String text) {
        send(client, reason.message(replica.auctionId(), text));
    }

    boolean send(NodeRef to, Message message) {
        return context.links().send(to, replica.number(), message);
    }
}
