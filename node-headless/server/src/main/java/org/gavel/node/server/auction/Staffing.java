package org.gavel.node.server.auction;

import java.util.List;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;

/** Decides, on the auctioneer, which nodes follow the auction and which of them are acceptors. */
sealed interface Staffing permits FollowerReplacement, SaleVoters {
    /** Resets the state for a new auctioneer. */
    void start();

    /** Handles a member that is presumed dead or has lost its replica. */
    void onLost(NodeRef member);

    /** Handles the manager's answer to a request for nodes. */
    void onReplacement(AuctionMessage.Replacement replacement);

    void onCaughtUp(NodeRef learner);

    /** Forgets a learner whose link has closed. The log has forgotten it too, so it must be added again. */
    void onLinkClosed(PeerId peer);

    /** Asks for missing nodes, and drops those that are not needed. This runs at every heartbeat. */
    void review();

    void reconfigureIfNeeded();

    /** Returns the voters of an event's sale, or none while they are changing. */
    default List<Uid> settledVoters() {
        return List.of();
    }
}
