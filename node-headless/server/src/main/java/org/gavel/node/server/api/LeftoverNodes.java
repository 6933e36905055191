package org.gavel.node.server.api;

import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Message;

/**
 * Remembers a node of another ring with this cluster's name and no quorum, such as one left from a rehearsal. Such a
 * node answers each announcement of this ring's manager with a {@code Hello} that names its own ring.
 */
public final class LeftoverNodes {
    /** A node that has been silent for this many heartbeats is no longer reported. */
    private static final int SILENT_BEATS = 3;

    private final NodeContext context;
    private Message.Hello last;
    private long receivedAtMs;

    LeftoverNodes(NodeContext context) {
        this.context = context;
    }

    /** Remembers the sender if it belongs to another ring than {@code own}, which is this node's view or null. */
    public void onHello(Message.Hello hello, RingView own) {
        if (own != null && isForeign(hello, own)) {
            last = hello;
            receivedAtMs = context.host().nowMs();
        }
    }

    /** Describes such a node for the clients' warning, or returns null if none has responded recently. */
    String notice(RingView own) {
        long silentMs = context.host().nowMs() - receivedAtMs;
        if (last == null || silentMs > SILENT_BEATS * context.settings().heartbeatMs() || !isForeign(last, own)) {
            return null;
        }
        NodeRef node = last.node();
        return node + " at " + node.address() + " belongs to the other one, which has no quorum"
                + (last.boundTo() == 0 ? "" : " and holds an event of its own");
    }

    /** A node that has given up its ring names that ring until it has joined this one. */
    private static boolean isForeign(Message.Hello hello, RingView own) {
        long foundation = hello.boundTo() == 0 ? hello.view().foundation() : hello.boundTo();
        return foundation != 0
                && foundation != own.id().foundation()
                && own.member(hello.node().uid()).isEmpty();
    }
}
