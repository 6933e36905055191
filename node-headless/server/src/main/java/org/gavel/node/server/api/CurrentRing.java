package org.gavel.node.server.api;

import org.gavel.node.server.context.NodeSettings;
import org.gavel.node.server.manager.AuctionManager;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.membership.ManagerRole;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.membership.RingParticipant;
import org.gavel.protocol.ring.RingView;

/**
 * Gives access to the ring that this node currently belongs to or is joining. A node can leave one ring and join
 * another, so callers must not keep the returned objects.
 */
public final class CurrentRing {
    private final RingParticipant<RingState> participant;
    private final NodeSettings settings;

    public CurrentRing(RingParticipant<RingState> participant, NodeSettings settings) {
        this.participant = participant;
        this.settings = settings;
    }

    /** Returns the settings with which this node takes part in any ring. */
    public NodeSettings settings() {
        return settings;
    }

    public Membership membership() {
        return participant.membership();
    }

    /** Returns the ring's replicated group, or null while this node has no ring. */
    public RingGroup<RingState> ring() {
        return participant.ring();
    }

    /** Returns the manager's membership duties, or null while this node has no ring. */
    public ManagerRole manager() {
        return participant.manager();
    }

    /** Returns the manager's auction duties, or null while this node has no ring. */
    public AuctionManager auctionManager() {
        return ring() == null ? null : (AuctionManager) participant.duties();
    }

    /** Returns the installed view, or null if there is none. */
    public RingView view() {
        return participant.view();
    }

    /** Returns the manager, or null if this node knows of none. */
    public NodeRef leader() {
        return participant.leader();
    }

    /** Returns true while this node serves as the manager. */
    public boolean isManager() {
        return participant.isManager();
    }

    /** Returns true if the peer is a member of the ring or of an auction that this node serves. */
    public boolean isKnownServer(PeerId peer) {
        return participant.isKnownServer(peer);
    }

    /** Removes a member that an operator has declared permanently dead. */
    public void forget(NodeRef member) {
        participant.forget(member);
    }
}
