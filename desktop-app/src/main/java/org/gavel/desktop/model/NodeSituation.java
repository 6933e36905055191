package org.gavel.desktop.model;

import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.StatusReports;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.wire.InjectedFault;

/**
 * The duties and the injected faults that a node had at one time.
 *
 * @param auctionId the auction that it served, or an empty string
 * @param group the number of that auction's group
 * @param faults the faults without their remaining times, so that a situation lasts as long as they do
 */
public record NodeSituation(
        boolean isManager, String auctionId, long group, boolean isAuctioneer, List<InjectedFault> faults) {
    static NodeSituation of(NodeStatus status) {
        boolean isManager = status.role() == Duty.INM;
        return new NodeSituation(
                isManager,
                status.auctionId(),
                NodeReport.auctionGroup(status),
                isManager
                        ? StatusReports.ofAuction(status)
                                .filter(GroupReport::leads)
                                .isPresent()
                        : Role.of(status.role()) == Role.ACTIVE,
                status.faultsAfter(0).stream().map(fault -> fault.lasting(0)).toList());
    }

    /** Adds the offices of the groups that have elected the node. It may have gone down before it reported them. */
    NodeSituation electedBy(LongPredicate hasElected) {
        return new NodeSituation(
                isManager || hasElected.test(Links.RING_GROUP),
                auctionId,
                group,
                isAuctioneer || hasElected.test(group),
                faults);
    }

    /** Returns how its process is about to end on a user's request. A node that shuts down may be kept down too. */
    Optional<DownCause> announcedEnd() {
        return Stream.of(DownCause.SHUT_DOWN, DownCause.CRASHED)
                .filter(cause -> faultThatCauses(cause).isPresent())
                .findFirst();
    }

    /** Returns the first of its faults that takes a node down in this way. */
    Optional<InjectedFault> faultThatCauses(DownCause cause) {
        return faults.stream()
                .filter(fault -> switch (fault.kind()) {
                    case KILL, KEEP_DOWN -> cause == DownCause.CRASHED;
                    case PAUSE, ISOLATE -> cause == DownCause.SILENT;
                    case SHUTDOWN -> cause == DownCause.SHUT_DOWN;
                    default -> false;
                })
                .findFirst();
    }
}
