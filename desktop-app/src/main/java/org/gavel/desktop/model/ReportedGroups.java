package org.gavel.desktop.model;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.model.election.Office;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.Beliefs;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.StatusReports;
import org.gavel.protocol.replication.GroupReport;

/** Sorts the nodes' statuses into the reports of each group. */
final class ReportedGroups {
    private static final GroupReport NO_RING = new GroupReport(GroupReport.State.LEADERLESS, Uid.NOBODY, 0, 0, null);

    private ReportedGroups() {}

    static Beliefs of(Stream<NodeStatus> statuses, Function<NodeStatus, Optional<GroupReport>> part) {
        Map<Uid, GroupReport> reports = new LinkedHashMap<>();
        statuses.forEach(
                status -> part.apply(status).ifPresent(report -> reports.put(Uid.parseHex(status.uid()), report)));
        return new Beliefs(reports);
    }

    /** A node that has no ring yet names no manager. */
    static Beliefs ofManager(List<NodeView> nodes) {
        return of(nodes.stream().map(NodeView::status), status -> StatusReports.ofRing(status)
                .or(() -> Optional.of(NO_RING)));
    }

    /** Returns whether this is the status of an auctioneer whose successor is among the others. */
    static boolean hasSuccessor(NodeStatus status, Collection<NodeStatus> others) {
        return status.role() == Duty.ACTIVE
                && StatusReports.ofAuction(status)
                        .filter(of(
                                others.stream()
                                        .filter(other -> other.auctionId().equals(status.auctionId())
                                                && Served.by(other).equals(Served.by(status))),
                                StatusReports::ofAuction)::hasSuccessor)
                        .isPresent();
    }

    /** Returns what the election's tracker needs of each group that has a living member. */
    static Map<Long, Office> offices(List<NodeView> nodes) {
        Map<Long, Office> offices = new HashMap<>();
        offices.put(Links.RING_GROUP, office("", nodes, StatusReports::ofRing));
        nodes.stream()
                .collect(Collectors.groupingBy(node -> Served.by(node.status())))
                .forEach((auction, members) -> {
                    if (auction.group() != 0) {
                        offices.put(auction.group(), office(auction.auctionId(), members, StatusReports::ofAuction));
                    }
                });
        offices.values().removeIf(office -> office.living().isEmpty());
        return offices;
    }

    private static Office office(
            String auctionId, List<NodeView> members, Function<NodeStatus, Optional<GroupReport>> part) {
        return new Office(
                auctionId,
                uids(members, node -> true),
                of(members.stream().map(NodeView::status), part).claimants(),
                uids(members, node -> node.health().isLiving()),
                uids(members, node -> ClusterModel.isOverdue(node.status(), node.seenMsAgo())),
                members.stream()
                        .flatMap(node -> part.apply(node.status()).stream())
                        .mapToLong(GroupReport::epoch)
                        .max()
                        .orElse(0));
    }

    private static Set<Uid> uids(List<NodeView> nodes, Predicate<NodeView> wanted) {
        return nodes.stream().filter(wanted).map(NodeView::uid).collect(Collectors.toSet());
    }
}
