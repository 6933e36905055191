package org.gavel.protocol.membership;

import java.util.Optional;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.Message;

/** What runs on top of a {@link RingNode}. The ring needs none of this. */
public interface RingApplication<S extends RingMachine> {
    /** Creates the manager's duties for a ring that this node enters. */
    default ManagerDuties dutiesIn(RingGroup<S> ring) {
        return new ManagerDuties() {};
    }

    /** Sees each message first, even while the node has stopped voting. Returns true to keep it from all others. */
    default boolean intercept(Origin from, Message message) {
        return false;
    }

    /** Sees the heartbeat of any group before that group does. */
    default void onHeartbeat(Origin from, Message.Heartbeat heartbeat) {}

    /** Reports that an operator has signed this command. */
    default void onOperatorsCommand(String operator, Message command) {}

    /** Reports that the ring's state machine has applied an entry or a snapshot. */
    default void onRingChanged() {}

    /** Reports that a role or a node's health may have changed. */
    default void onStatusChanged() {}

    /** Runs once in every heartbeat period. */
    default void onBeat() {}

    /** Drops the state kept for a client or a joining node that has stopped responding. */
    default void onPeerGone(PeerId peer) {}

    /** Reports that the node is shutting down gracefully. */
    default void onShutdown() {}

    /** Returns what the node tells those who look for the clusters on the network. */
    default Optional<ClusterListing> listing() {
        return Optional.empty();
    }
}
