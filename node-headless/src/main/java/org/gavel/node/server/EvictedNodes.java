package org.gavel.node.server;

import java.util.Map;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.ring.RingView;

/**
 * Remembers the nodes that were declared dead for not responding but are not confirmed dead. An answer from one of them
 * proves that it is alive.
 */
final class EvictedNodes {
    private final Map<PeerId, NodeRef> nodes = BoundedCollections.map(RingView.MEMBERS_MAX);

    /** Returns the evicted node with this identity, or null. This runs for every incoming message. */
    NodeRef find(PeerId sender) {
        return nodes.isEmpty() ? null : nodes.get(sender);
    }

    void onDead(NodeRef node, boolean confirmedDead) {
        if (confirmedDead) {
            remove(node);
        } else {
            nodes.put(node.peer(), node);
        }
    }

    void remove(NodeRef node) {
        nodes.remove(node.peer());
    }
}
