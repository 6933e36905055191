package org.gavel.node.server.context;

import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Message;

/** Messages about auctions from one who has no say in the matter, or not any more: traced, and not obeyed. */
public final class Strays {
    private final NodeContext context;

    public Strays(NodeContext context) {
        this.context = context;
    }

    public void drop(NodeRef sender, long group, Message message, String why) {
        context.trace(AuctionTraceSource.AUCTION, TraceKind.DROPPED, group, sender.uid(), "dropped " + message.wireType() + " from " + sender + ": " + why);
    }
}
