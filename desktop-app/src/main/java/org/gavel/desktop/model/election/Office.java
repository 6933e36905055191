package org.gavel.desktop.model.election;

import java.util.Set;
import org.gavel.protocol.identity.Uid;

/**
 * What the nodes' statuses say about the leadership of one group.
 *
 * @param auctionId the group's auction; empty for the ring
 * @param members the nodes of the group, dead ones included
 * @param claimants the members whose last status says that they lead
 * @param living the members that are alive
 * @param overdue the members whose last status is older than a heartbeat
 * @param epoch the highest epoch that a member reports, or 0
 */
public record Office(
        String auctionId, Set<Uid> members, Set<Uid> claimants, Set<Uid> living, Set<Uid> overdue, long epoch) {
    static final Office UNKNOWN = new Office("", Set.of(), Set.of(), Set.of(), Set.of(), 0);

    /** Returns whether the node is alive and says that it leads. */
    boolean isHeldBy(Uid node) {
        return claimants.contains(node) && living.contains(node);
    }

    /** Returns a living node that says that it leads, or NOBODY. */
    Uid holder() {
        return claimants.stream().filter(living::contains).max(Uid::compareTo).orElse(Uid.NOBODY);
    }
}
