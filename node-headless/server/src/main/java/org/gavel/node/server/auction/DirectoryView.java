package org.gavel.node.server.auction;

import java.util.List;
import java.util.function.Supplier;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;

/**
 * What the ring's directory records about one auction, as far as this node has applied the ring's log. Every ring
 * member reads the manager's decisions here. While the node is outside the ring, the directory has no entry.
 */
final class DirectoryView {
    private final Supplier<DirectoryEntry> entry;

    /** The supplier returns the auction's current entry, or null if there is none. */
    DirectoryView(Supplier<DirectoryEntry> entry) {
        this.entry = entry;
    }

    /** Returns true once the ring has committed the auction's result. */
    boolean isSettled() {
        DirectoryEntry current = entry.get();
        return current != null && current.stage().isOver();
    }

    /** Returns true if the ring knows the auction and has not yet freed its nodes. */
    boolean isStaffed() {
        DirectoryEntry current = entry.get();
        return current != null && !current.freed();
    }

    /** Returns the nodes that the ring has assigned to the auction. */
    List<NodeRef> assignedNodes() {
        return isStaffed() ? entry.get().group().members() : List.of();
    }

    boolean isAssigned(NodeRef node) {
        return assignedNodes().stream().anyMatch(m -> m.sameStart(node));
    }

    /** Returns the epoch of the latest auctioneer that the ring knows of, or 0. */
    long epoch() {
        DirectoryEntry current = entry.get();
        return current == null ? 0 : current.group().epoch();
    }

    /** Returns the latest auctioneer that the ring knows of, or null. */
    NodeRef auctioneer() {
        DirectoryEntry current = entry.get();
        return current == null ? null : current.group().activeNode();
    }

    boolean isAuctioneer(Uid uid) {
        DirectoryEntry current = entry.get();
        return current != null && uid.equals(current.group().active());
    }
}
