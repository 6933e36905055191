package org.gavel.protocol.client.session;

import java.util.HashMap;
import java.util.Map;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;

/** Counts the sessions that use the link to each auctioneer, because one node may lead several auctions. */
public final class AuctioneerLinks {
    private final Links links;
    private final Map<PeerId, Integer> sessions = new HashMap<>();

    AuctioneerLinks(Links links) {
        this.links = links;
    }

    void acquire(NodeRef auctioneer) {
        sessions.merge(auctioneer.peer(), 1, Integer::sum);
        links.watch(auctioneer);
    }

    /** Returns true if no other session uses the link. */
    boolean release(NodeRef auctioneer) {
        boolean wasLast =
                sessions.computeIfPresent(auctioneer.peer(), (peer, count) -> count == 1 ? null : count - 1) == null;
        if (wasLast) {
            links.unwatch(auctioneer);
        }
        return wasLast;
    }
}
