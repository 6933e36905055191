package org.gavel.protocol.membership;

import java.util.List;
import org.gavel.protocol.identity.NodeRef;

/** Decides, on the manager, who belongs to the ring. By default, every node may join, and a dead one is evicted. */
public interface MemberRules {
    /** Returns true if the manager is about to step down, and takes no new work. */
    default boolean isDraining() {
        return false;
    }

    default boolean admits(NodeRef node) {
        return true;
    }

    /**
     * Returns true if a member loses its place once the ring agrees that it is dead.
     *
     * @param hasSuccessor whether a later incarnation of it has caught up
     */
    default boolean evicts(NodeRef dead, boolean hasSuccessor) {
        return true;
    }

    /** Returns the living members that the next view should leave out. */
    default List<NodeRef> leaving() {
        return List.of();
    }
}
