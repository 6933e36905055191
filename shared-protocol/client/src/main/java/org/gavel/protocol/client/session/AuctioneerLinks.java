package org.gavel.protocol.client.session;

import java.util.LinkedHashMap;
import java.util.Map;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Message;

/** Holds what the sessions with the same auctioneer share, because one node may lead several auctions. */
public final class AuctioneerLinks {
    private static final class Use {
        private final NodeRef auctioneer;
        private int sessions;
        private long attachedMs = Long.MIN_VALUE;
        private long nextHeartbeatMs = Long.MIN_VALUE;

        Use(NodeRef auctioneer) {
            this.auctioneer = auctioneer;
        }
    }

    private final Links links;
    private final Map<PeerId, Use> uses = new LinkedHashMap<>();

    AuctioneerLinks(Links links) {
        this.links = links;
    }

    void acquire(NodeRef auctioneer) {
        uses.computeIfAbsent(auctioneer.peer(), peer -> new Use(auctioneer)).sessions++;
        links.watch(auctioneer);
    }

    /** Returns true if no other session uses the link. */
    boolean release(NodeRef auctioneer) {
        boolean wasLast = --uses.get(auctioneer.peer()).sessions == 0;
        if (wasLast) {
            uses.remove(auctioneer.peer());
            links.unwatch(auctioneer);
        }
        return wasLast;
    }

    /**
     * Tells the auctioneers that this client closes, which also acknowledges what it has received. They would otherwise
     * go on sending to it.
     */
    public void sayGoodbye(PeerId self) {
        uses.values().forEach(use -> links.sendUnreliable(use.auctioneer, Links.NODE_GROUP, new Message.Goodbye(self)));
    }

    int sessions(NodeRef auctioneer) {
        return uses.get(auctioneer.peer()).sessions;
    }

    void onAttached(NodeRef auctioneer, long nowMs) {
        uses.get(auctioneer.peer()).attachedMs = nowMs;
    }

    /** Returns when this node last attached one of the sessions. */
    long attachedMs(NodeRef auctioneer) {
        return uses.get(auctioneer.peer()).attachedMs;
    }

    /** Returns true once in each interval, because one heartbeat shows a node that the whole client is alive. */
    boolean claimHeartbeat(NodeRef auctioneer, long nowMs, long intervalMs) {
        Use use = uses.get(auctioneer.peer());
        boolean isDue = nowMs >= use.nextHeartbeatMs;
        if (isDue) {
            use.nextHeartbeatMs = nowMs + intervalMs;
        }
        return isDue;
    }
}
