package org.gavel.node.server.auction;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gavel.protocol.client.requests.LookupBudget;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.LookupState;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;

/**
 * Remembers the clients that look for the auctioneer while this node is not it. Their lookups are the first sign that
 * the auctioneer may have failed. If this node takes over, it tells them at once.
 */
final class PendingLookups {
    private static final int CLIENTS_MAX = 1_024;
    /** A client that is still looking repeats its lookup within this time. */
    private static final long EXPIRY_MS = LookupBudget.ROUND_MS + 1_000;

    private final NodeContext context;
    private final long number;
    private final String auctionId;
    private final Supplier<NodeRef> auctioneer;
    private final Supplier<NodeRef> manager;
    /** The time of each client's latest lookup, oldest first. */
    private final Map<NodeRef, Long> askedMs = BoundedCollections.map(CLIENTS_MAX);

    /** Each supplier returns null while this node knows of no such node. */
    PendingLookups(
            NodeContext context,
            long number,
            String auctionId,
            Supplier<NodeRef> auctioneer,
            Supplier<NodeRef> manager) {
        this.context = context;
        this.number = number;
        this.auctionId = auctionId;
        this.auctioneer = auctioneer;
        this.manager = manager;
    }

    void onLookup(NodeRef client) {
        askedMs.remove(client);
        askedMs.put(client, context.host().nowMs());
        NodeRef awaited = auctioneer.get();
        if (awaited != null) {
            context.detector().hint(awaited.peer(), FailureCause.CLIENT_WAITING);
        }
    }

    /**
     * Announces this node as the auctioneer, by broadcast and to each waiting client. Few clients receive broadcasts,
     * and one that has just asked would wait before asking again.
     *
     * @param onAnswered receives each client that was answered directly
     */
    void announceSelf(Consumer<NodeRef> onAnswered) {
        NodeRef self = context.links().current(context.self());
        Message reply = new AuctionMessage.LookupReply(
                0, ViewId.NONE, self, manager.get(), List.of(), auctionId, LookupState.RUNNING, number, self, null);
        context.links().broadcast(Links.NODE_GROUP, reply);
        long sinceMs = context.host().nowMs() - EXPIRY_MS;
        askedMs.forEach((client, atMs) -> {
            if (atMs >= sinceMs) {
                context.links().sendUnreliable(client, Links.NODE_GROUP, reply);
                onAnswered.accept(client);
            }
        });
        askedMs.clear();
    }
}
