package org.gavel.node.server.api;

import org.gavel.node.server.context.NodeControl;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.wire.Message;

/**
 * Withdraws the web address of an earlier start. A node that restarts from its disk keeps its incarnation and stays in
 * the view, so the ring would otherwise list the address for ever.
 */
public final class StaleWebAddress {
    private final NodeContext context;
    private final CurrentRing current;
    private final NodeControl control;

    StaleWebAddress(NodeContext context, CurrentRing current, NodeControl control) {
        this.context = context;
        this.current = current;
        this.control = control;
    }

    /** Asks the manager at every heartbeat, until this node's replica shows that the address is gone. */
    public void beat() {
        NodeRef self = context.self();
        if (control.servesPhones()
                || current.ring() == null
                || !current.ring().state().event().web().hasAddress(self.peer())
                || current.leader() == null) {
            return;
        }
        Message request =
                new AuctionMessage.Request(context.randomId(), self.uid(), RequestKind.NO_WEB_ADDRESS.wireName(), "{}");
        context.links().send(current.leader(), Links.NODE_GROUP, request);
    }
}
