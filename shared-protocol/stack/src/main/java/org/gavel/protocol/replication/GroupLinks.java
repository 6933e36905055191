package org.gavel.protocol.replication;

import java.util.Map;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Message;

/** Sends a group's messages, and knows which incarnation of each node should get them. */
final class GroupLinks {
    /** Beyond this many nodes, the oldest address is dropped. */
    static final int KNOWN_MAX = 1_024;

    private final Links links;
    private final long group;
    private final MessageTrace trace;
    private final GroupListener listener;
    private final Map<Uid, NodeRef> known = BoundedCollections.map(KNOWN_MAX);

    GroupLinks(Links links, long group, MessageTrace trace, GroupListener listener) {
        this.links = links;
        this.group = group;
        this.trace = trace;
        this.listener = listener;
    }

    /** Remembers a node's address, unless a later incarnation of it is known. */
    void learn(NodeRef node) {
        NodeRef before = known.get(node.uid());
        if (before == null || before.incarnation() < node.incarnation()) {
            admit(node);
        }
    }

    /** Uses this incarnation even if a later one is known. That one was a duplicate node ID, and has been refused. */
    void admit(NodeRef node) {
        known.put(node.uid(), node);
    }

    /**
     * Stops sending to an incarnation, so that an earlier one gets its messages again. Returns false if it got none.
     */
    boolean drop(PeerId peer) {
        return sender(peer) != null && known.remove(peer.uid()) != null;
    }

    /** Returns the latest known incarnation of a node. */
    NodeRef newest(NodeRef node) {
        NodeRef found = known.get(node.uid());
        return found != null && found.incarnation() > node.incarnation() ? found : node;
    }

    /** Returns the node that has sent a message, or null if its address is unknown. */
    NodeRef sender(PeerId from) {
        NodeRef found = known.get(from.uid());
        return found != null && found.incarnation() == from.incarnation() ? found : null;
    }

    /** Queues a message. Returns false if the link's window is full, or the node is presumed dead. */
    boolean send(NodeRef to, Message message) {
        boolean isQueued = !listener.health().isDead(to) && links.send(to, group, message);
        if (isQueued) {
            trace.sent(to, message);
        }
        return isQueued;
    }

    /** Asks even a node that counts as dead because it has no replica. The caller repeats the question. */
    void askAboutLoss(Acceptor replica) {
        links.sendUnreliable(replica.node(), group, new Message.LossQuery(replica.logId()));
    }

    /** Returns the group's number on the wire, which differs between rings too. */
    long logNumber() {
        return links.onTheWire(group);
    }

    MessageTrace trace() {
        return trace;
    }
}
