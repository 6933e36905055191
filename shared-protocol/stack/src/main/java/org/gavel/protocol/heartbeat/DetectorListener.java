package org.gavel.protocol.heartbeat;

import java.util.List;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Message;

/** Connects the failure detector to a node's groups, on the host's thread. */
public interface DetectorListener {
    /** Called once in every period, so that the groups send their heartbeats. */
    void onBeat();

    /** Called when the table has a new verdict, or a firmer one. */
    void onDead(Death death);

    /** Called when a peer that was suspected or dead has answered. */
    void onAlive(NodeRef peer);

    /** Called when a suspicion is raised, or withdrawn without an answer. */
    default void onSuspicionChanged(NodeRef peer) {}

    /** Tells the other members of a verdict that they have not announced themselves. */
    default void announce(Message.Verdict notice) {}

    /** Returns the members of the group that has a say on this peer. */
    default List<NodeRef> witnesses(NodeRef peer) {
        return List.of();
    }

    /** Returns how many members may be sending to this peer at once, or 0 if this node's messages must never wait. */
    default int senders(PeerId peer) {
        return 0;
    }

    /** Returns true if this peer is the ring's latest manager or nominee, which all members monitor. */
    default boolean isManager(NodeRef peer) {
        return false;
    }

    /** Returns true if this node is a follower of that peer, and could lastingly replace it if it were slow. */
    default boolean couldReplace(NodeRef peer) {
        return false;
    }
}
