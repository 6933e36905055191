package org.gavel.node.verification.simulation;

import org.gavel.node.server.NodeInspection;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.ring.RingView;

/** What a simulated node knows, in the protocols' own types, so that the app needs none of the server's. */
public final class NodeFacts {
    private final NodeInspection node;

    NodeFacts(NodeInspection node) {
        this.node = node;
    }

    /** Returns whether the node knows itself to be in an installed view. */
    public boolean isMember() {
        return node.isMember();
    }

    /** Returns the installed view, or null before the first. */
    public RingView view() {
        return node.view();
    }

    /** Returns the manager that the node follows, or null. */
    public NodeRef manager() {
        return node.inm();
    }

    /** Returns whether the node serves as the manager. */
    public boolean isManager() {
        return node.isManager();
    }

    /** Returns whether the node leads its ring, or tries to, without a quorum. */
    public boolean isRingPaused() {
        return node.isRingPaused();
    }

    /** Returns the ID of the auction that the node serves, or null. */
    public String auctionId() {
        return node.auctionId();
    }

    /** Returns that auction's replicated log, or null. */
    public ReplicatedGroup auctionGroup() {
        return node.auctionGroup();
    }

    /** Returns that auction's state. */
    public AuctionState auctionState() {
        return node.auctionState();
    }
}
