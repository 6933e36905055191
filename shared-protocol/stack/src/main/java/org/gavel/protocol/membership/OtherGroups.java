package org.gavel.protocol.membership;

import java.util.List;
import org.gavel.protocol.heartbeat.Death;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Message;

/**
 * The replicated groups that a node serves besides its ring. They share the node's links and its failure detector, and
 * they outlive its membership. By default, there are none.
 */
public interface OtherGroups {
    /** Resumes the replicas that an earlier process has stored. */
    default void resume() {}

    /** Reports that this node enters the ring with this cluster instance ID. */
    default void onRingEntered(long foundation) {}

    /** Returns the ring to which the groups belong, or 0. */
    default long boundTo() {
        return 0;
    }

    default boolean isEmpty() {
        return true;
    }

    /** Returns true if the peer is in one of the groups. */
    default boolean isMember(PeerId peer) {
        return false;
    }

    /** Returns true if the node leads one of the groups. */
    default boolean isLeader(NodeRef node) {
        return false;
    }

    /** Returns the members of all groups that include this peer. */
    default List<NodeRef> membersWith(PeerId peer) {
        return List.of();
    }

    default List<NodeRef> livingMembers() {
        return List.of();
    }

    /** Returns the nodes that this one must monitor for the groups. */
    default List<NodeRef> monitored() {
        return List.of();
    }

    default void onMessage(Origin from, Message message) {}

    /** Reports that the link has given up a message of this group. */
    default void onUndelivered(NodeRef peer, long group) {}

    /** Reports that the link to this peer takes messages again. */
    default void onRoom(NodeRef peer) {}

    default void onDead(Death death) {}

    default void onAlive(NodeRef node) {}

    /** Reports that a later incarnation has taken this node's place in the ring. */
    default void onReplaced(NodeRef refuser) {}
}
