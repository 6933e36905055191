package org.gavel.node.server.context;

import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Message;

/** Messages about auctions from one who has no say in the matter, or not any more: counted, traced, and not obeyed. */
public final class Strays {
    private final NodeContext context;
    private long count;

    public Strays(NodeContext context) {
        this.context = context;
    }

    /** So many were dropped. */
    public long count() {
        return count;
    }

    public void drop(NodeRef sender, long group, Message message, String why) {
        count++;
        context.trace("auction", TraceKind.DROPPED, group, sender.uid(), "dropped " + message.wireType() + " from " + sender + ": " + why);
    }
}
