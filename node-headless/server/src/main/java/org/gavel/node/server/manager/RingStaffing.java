package org.gavel.node.server.manager;

import java.util.List;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.MemberRules;
import org.gavel.protocol.messages.AuctionMessage;

/**
 * Decides, on the manager, who belongs to the ring and who serves an auction. It is the manager's part of the
 * {@link MembershipPolicy}.
 */
public sealed interface RingStaffing extends MemberRules permits LabStaffing, EventStaffing {
    /** Does what a new manager has to do. */
    void start();

    /** Drops what is in progress, because this node is no longer the manager. */
    void stop();

    /** Handles a view that this manager has installed. */
    void onView();

    /**
     * Does what is due at a heartbeat.
     *
     * @param reviewView makes the manager check whether the view should change
     */
    void beat(Runnable reviewView);

    /** Returns true if exactly the ring's members vote in every group, and none of them is about to leave. */
    boolean isSettled();

    // ---------------------------------------------------------------- an auction's members

    /** Says why there are too few nodes for this auction, or returns null. */
    String refusal(DirectoryCommand.Start start);

    List<NodeRef> chooseMembers();

    List<NodeRef> chooseAcceptors(List<NodeRef> members);

    /** Returns the nodes that get the auction's first assignment. */
    List<NodeRef> firstMembers(DirectoryEntry auction);

    /** Returns how many of those must accept before the auction starts without the others. */
    int acceptancesNeeded(DirectoryEntry auction);

    /** Returns how many acceptors a running auction should have. */
    int acceptorsWanted();

    /** Returns the members that the ring's log records together with a new auctioneer. */
    List<Uid> membersToRecord(AuctionMessage.ActiveReport report);

    void onReport(DirectoryEntry auction, AuctionMessage.ActiveReport report);

    void onNeedMember(NodeRef auctioneer, DirectoryEntry auction, AuctionMessage.NeedMember need);

    /** Handles a node that has refused to join a running auction. */
    void onRefusal(NodeRef node, DirectoryEntry auction, AuctionMessage.ActiveReport report);
}
