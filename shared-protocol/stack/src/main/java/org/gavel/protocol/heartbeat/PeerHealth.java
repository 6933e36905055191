package org.gavel.protocol.heartbeat;

import java.util.Set;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;

/** Lets logs and elections read a node's {@link PeerTable}. */
@FunctionalInterface
public interface PeerHealth {
    PeerHealth ALL_ALIVE = peer -> Health.ALIVE;

    Health of(PeerId peer);

    /** Returns the peers that are confirmed dead at this moment. */
    default Set<PeerId> confirmedDead() {
        return Set.of();
    }

    default boolean isDead(NodeRef node) {
        return of(node.peer()).isDead();
    }
}
