package org.gavel.node.server;

import org.gavel.node.server.api.CurrentRing;
import org.gavel.node.server.auction.Auctions;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.wire.Message;

/** Tells another node whether this one has lost a log, so that a quorum may do without it (protocol.md section 7). */
final class LossResponder {

    private final NodeContext context;
    private final CurrentRing current;
    private final Auctions auctions;
    private final PersistentState state;

    LossResponder(NodeContext context, CurrentRing current, Auctions auctions) {
        this.context = context;
        this.current = current;
        this.auctions = auctions;
        state = new PersistentState(context.host().store());
    }

    /** The loss is stored first, because a delayed assignment could otherwise still create the log. */
    void onQuery(NodeRef asker, long group, Message.LossQuery query) {
        long logId = query.logId();
        boolean isPresent = current.ring() != null && current.ring().group().logId() == logId
                || auctions.all().stream().anyMatch(auction -> auction.logId() == logId);
        Runnable reply = () -> context.links().send(asker, group, new Message.LossReply(logId, !isPresent));
        if (isPresent) {
            reply.run();
        } else {
            state.storeLeft(logId, reply);
        }
    }
}
