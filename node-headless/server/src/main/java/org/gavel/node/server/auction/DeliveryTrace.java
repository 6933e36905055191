package org.gavel.node.server.auction;

import java.util.Map;
import java.util.function.BooleanSupplier;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TracedDelivery;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.replication.Sampling;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/**
 * Traces the multicast of committed entries: each transmission to a client, and its acknowledgement (protocol.md
 * section 11). It traces the entries that {@link Sampling} chooses, and the one that ends the auction. In a crowd, it
 * follows an entry only to its sender and to the web nodes.
 */
final class DeliveryTrace {
    /** A client that catches up may get thousands of entries, of which only the newest are traced. */
    private static final int BEHIND_MAX = 32;

    /** The most traced deliveries whose acknowledgements are awaited. The oldest is then forgotten. */
    private static final int IN_FLIGHT_MAX = 256;

    private record Key(PeerId client, long index) {}

    /** The name of the receiver, and the last transmission that may have reached it. */
    private record InFlight(String name, int attempt) {}

    private final NodeContext context;
    private final AuctionReplica replica;
    private final ReplicatedGroup log;
    private final BooleanSupplier isCrowd;
    private final Runnable onProgress;
    private final Map<Key, InFlight> inFlight = BoundedCollections.map(IN_FLIGHT_MAX);

    /** The callback {@code onProgress} runs when the watchers should get a new status. */
    DeliveryTrace(NodeContext context, AuctionReplica replica, BooleanSupplier isCrowd, Runnable onProgress) {
        this.context = context;
        this.replica = replica;
        this.isCrowd = isCrowd;
        this.onProgress = onProgress;
        log = replica.log();
    }

    void onSent(AttachedClient client, Message.Delivered batch, int attempt, boolean isDropped) {
        if (!context.host().tracingMessages()) {
            return;
        }
        long first = Math.max(batch.firstIndex(), log.committedIndex() - BEHIND_MAX);
        for (long index = first; index < batch.firstIndex() + batch.count(); index++) {
            Key key = new Key(client.ref().peer(), index);
            InFlight before = attempt == 1 && isTraced(client, index)
                    ? new InFlight(receiverName(client, log.entry(index)), attempt)
                    : inFlight.get(key);
            if (before != null) {
                inFlight.put(key, isDropped ? before : new InFlight(before.name(), attempt));
                traceSent(client, before.name(), index, new TracedDelivery(attempt, isDropped));
            }
        }
    }

    private void traceSent(AttachedClient client, String name, long index, TracedDelivery delivery) {
        boolean isFirst = delivery.attempt() == 1;
        emit(
                isFirst ? TraceKind.DELIVERED_SENT : TraceKind.DELIVERED_REPAIRED,
                "sends entry " + index + " to " + name + (isFirst ? "" : " again")
                        + (delivery.lost() ? ", but the datagram is lost" : ""),
                client,
                name,
                delivery.messageNumber(index),
                delivery.at(index));
    }

    void onAcknowledged(AttachedClient client, Message.Delivered batch) {
        for (int i = 0; i < batch.count() && !inFlight.isEmpty(); i++) {
            long index = batch.firstIndex() + i;
            InFlight sent = inFlight.remove(new Key(client.ref().peer(), index));
            if (sent != null && context.host().tracingMessages()) {
                emit(
                        TraceKind.DELIVERY_ACKNOWLEDGED,
                        "learns that " + sent.name() + " has entry " + index,
                        client,
                        sent.name(),
                        0,
                        new TracedDelivery(sent.attempt(), false).at(index));
            }
        }
    }

    private boolean isTraced(AttachedClient client, long index) {
        boolean isKept = index >= log.firstIndex() && index <= log.lastIndex();
        return isKept
                && client.isWorthShowing()
                && (!isCrowd.getAsBoolean()
                        || client.isWebNode()
                        || log.entry(index).client().equals(client.bidder()))
                && (index == replica.endIndex() || Sampling.tells(log, index));
    }

    /** A web node receives a guest's bid for that guest. */
    private static String receiverName(AttachedClient client, LogEntry entry) {
        return client.isWebNode() && entry.client().equals(client.bidder())
                ? RelayedBid.in(entry.body()).map(RelayedBid::name).orElse(client.name())
                : client.name();
    }

    private void emit(
            TraceKind kind, String text, AttachedClient client, String name, long number, TraceEvent.Entry entry) {
        Uid peer = client.ref().uid();
        context.host()
                .trace(TraceEvent.ofMessage(
                                context.host().wallClockMs(),
                                context.self().uid(),
                                TraceProtocol.MULTICAST.word(),
                                kind.word(),
                                replica.number(),
                                client.bidder(),
                                text,
                                peer,
                                number,
                                name)
                        .about(entry));
        if (!isCrowd.getAsBoolean()) {
            onProgress.run();
        }
    }
}
