package org.gavel.protocol.heartbeat;

import java.util.List;
import org.gavel.protocol.identity.NodeRef;

/** What the detector tells the roles, on the host's thread. */
public interface DetectorListener {
    /** Every period: the roles send their heartbeats now. */
    void onBeat();

    /** Returns the other nodes that have a say on an overdue peer: those of its group, without this node and the peer. */
    default List<NodeRef> witnesses(NodeRef peer) {
        return List.of();
    }

    /** Returns true if this node is a follower of that peer, and could lastingly replace it if it were slow. */
    default boolean couldReplace(NodeRef peer) {
        return false;
    }

    /** Verification of {@code peer} has begun; {@code why} is a clause such as "silent for 6000 ms". */
    void onSuspected(NodeRef peer, String why);

    /** {@code peer} answered, or was heard again after it had been declared dead. */
    void onCleared(NodeRef peer);

    /** This node has stalled, and so no longer suspects {@code peer}. That is no sign of life. */
    default void onSuspicionWithdrawn(NodeRef peer) {
        onCleared(peer);
    }

    /**
     * The verdict. It stays watched (and silent) until forgotten.
     *
     * @param knownEnded its process is gone for good (seen on the same machine, or said by itself); false: merely silent
     */
    void onDead(NodeRef peer, boolean knownEnded, String why);
}
