package org.gavel.protocol.client;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.client.status.GroupVerdict;
import org.gavel.protocol.client.status.KeptDownNode;

/**
 * The state of a cluster's replicated groups, for programs. The notices of a {@link ClusterStatus} describe it to
 * people.
 *
 * @param writable whether the ring has a manager with a quorum
 * @param split whether another ring of this cluster has also run auctions
 * @param acceptors the node IDs of each auction's reachable acceptors, by auction ID. An auction is listed only while
 *     the ring is writable, its auctioneer has reported that it takes bids, and that node and a quorum are reachable.
 * @param settled whether the ring and all sales of an event have the same voters, and none is joining or leaving
 * @param blocked whether an event's ring cannot elect a manager until a node returns, even if most members are
 *     reachable
 * @param groups the ring and each auction that has not ended
 * @param keptDown the nodes that are kept down, whether or not the ring still lists them
 */
public record Quorums(
        boolean writable,
        boolean split,
        Map<String, List<String>> acceptors,
        boolean settled,
        boolean blocked,
        List<GroupVerdict> groups,
        List<KeptDownNode> keptDown) {
    /** Stands in where a status says nothing about its groups. */
    public static final Quorums UNKNOWN = new Quorums(false, false, Map.of(), false, false, null, null);

    public Quorums {
        acceptors = acceptors == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(acceptors));
        groups = groups == null ? List.of() : List.copyOf(groups);
        keptDown = keptDown == null ? List.of() : List.copyOf(keptDown);
    }

    public GroupVerdict ring() {
        return group("");
    }

    /** The state of a group that is not listed is unknown. */
    public GroupVerdict group(String auctionId) {
        return groups.stream()
                .filter(one -> one.auctionId().equals(auctionId))
                .findFirst()
                .orElseGet(() -> new GroupVerdict(auctionId, GroupState.UNKNOWN, "", false));
    }

    /** Returns the reachable acceptors of an auction, or none if it is not listed. */
    public List<String> acceptorsOf(AuctionInfo auction) {
        return acceptors.getOrDefault(auction.auctionId(), List.of());
    }
}
