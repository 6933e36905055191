package org.gavel.desktop.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.desktop.model.election.Office;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;

/** Reads from the nodes' statuses who leads the ring and each auction. */
final class Offices {
    private Offices() {}

    /** Returns the offices that have a living member, by group. */
    static Map<Long, Office> of(List<NodeView> nodes) {
        Map<Long, Office> offices = new HashMap<>();
        offices.put(Links.RING_GROUP, office("", nodes, Role.INM));
        nodes.stream()
                .collect(Collectors.groupingBy(node -> Served.by(node.status())))
                .forEach((auction, members) -> {
                    if (auction.group() != 0) {
                        offices.put(auction.group(), office(auction.auctionId(), members, Role.ACTIVE));
                    }
                });
        offices.values().removeIf(office -> office.living().isEmpty());
        return offices;
    }

    private static Office office(String auctionId, List<NodeView> members, Role leader) {
        return new Office(
                auctionId,
                uids(members, node -> true),
                uids(members, node -> Role.of(node.status().role()) == leader),
                uids(members, node -> node.health().isLiving()),
                uids(members, node -> ClusterModel.isOverdue(node.status(), node.seenMsAgo())));
    }

    private static Set<Uid> uids(List<NodeView> nodes, Predicate<NodeView> wanted) {
        return nodes.stream().filter(wanted).map(NodeView::uid).collect(Collectors.toSet());
    }
}
