package org.gavel.node.server.manager;

import org.gavel.node.server.context.NodeSummary;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.membership.RingGroup;

/** Explains to a client why a ring that is still forming cannot serve its request yet. */
public final class Founding {
    private Founding() {}

    /**
     * Says what the ring is waiting for, and what the user can do about it.
     *
     * @param what what has to wait, such as 'auctions start'
     */
    public static String explain(String what, int founders, RingGroup<RingState> ring) {
        int members = ring.view().size();
        if (ring.state().founded() || members >= founders) {
            return "the ring is still forming; try again in a moment";
        }
        String names = NodeSummary.joinNames(
                ring.view().nodes().stream().map(NodeRef::name).toList());
        return what + " once the ring has had " + founders + " members; it has " + members + " (" + names
                + "); if nodes are still starting, try again in a moment; otherwise start " + (founders - members)
                + " more, or use --founders";
    }
}
