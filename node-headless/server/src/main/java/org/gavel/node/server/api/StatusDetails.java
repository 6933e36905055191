package org.gavel.node.server.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.ElectionStatus;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkCounters;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.DeliveryReport;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;

/** Describes each protocol's state for a watcher's inspector. */
final class StatusDetails {
    private StatusDetails() {}

    static NodeStatus.Details of(
            NodeContext context,
            CurrentRing current,
            RingHealth health,
            AuctionGroup auction,
            List<NodeStatus.OtherAuction> others,
            LinkCounters counters,
            FaultHandler faults) {
        List<NodeStatus.ElectionReport> elections = new ArrayList<>();
        if (current.ring() != null) {
            elections.add(election(Links.RING_GROUP, current.ring().election().status()));
        }
        if (auction != null) {
            elections.add(election(auction.number(), auction.electionStatus()));
        }
        List<NodeStatus.Doubt> doubts = context.health().suspects().entrySet().stream()
                .map(s -> new NodeStatus.Doubt(
                        s.getKey().uid().toString(), s.getValue().sentence()))
                .toList();
        return new NodeStatus.Details(
                current.settings().allowFaults(),
                context.settings().heartbeatMs(),
                elections,
                link(context, current.view(), counters),
                current.ring() == null ? null : log(current.ring().group(), health.report(), null, null),
                auction == null ? null : log(auction),
                participants(auction),
                doubts,
                faults.control().isSupervised() ? true : null,
                faults.faults().isEmpty() ? null : faults.faults(),
                faults.control().hostName(),
                others.isEmpty() ? null : others,
                current.view() == null ? 0 : current.view().size());
    }

    static NodeStatus.OtherAuction other(AuctionGroup auction, Duty role, NodeStatus.LogStatus log) {
        return new NodeStatus.OtherAuction(
                auction.auctionId(),
                role,
                log,
                log(auction),
                election(auction.number(), auction.electionStatus()),
                participants(auction));
    }

    private static int participants(AuctionGroup auction) {
        return auction == null || !auction.isAuctioneer()
                ? -1
                : auction.auctioneerRole().participants();
    }

    private static NodeStatus.ElectionReport election(long group, ElectionStatus s) {
        return new NodeStatus.ElectionReport(
                group,
                s.state().name().toLowerCase(Locale.ROOT),
                s.view().toString(),
                s.epoch(),
                s.candidate(),
                orEmpty(s.best()),
                orEmpty(s.leader()),
                s.passed(),
                s.swallowed(),
                s.hops(),
                orEmpty(s.successor()),
                s.because());
    }

    private static NodeStatus.LinkReport link(NodeContext context, RingView view, LinkCounters c) {
        NodeRef successor = view == null
                ? null
                : view.successor(context.self().uid()).map(Member::node).orElse(null);
        return new NodeStatus.LinkReport(
                c.received(),
                c.delivered(),
                c.duplicates(),
                c.acksAlone(),
                c.malformed(),
                c.windowFull(),
                c.links(),
                successor == null ? 0 : context.links().roundTripMicros(successor));
    }

    private static NodeStatus.LogReport log(AuctionGroup auction) {
        return log(
                auction.group(),
                auction.reporter().group(node -> true),
                auction.isAuctioneer() ? auction.auctioneerRole().endsInMs() : null,
                auction.isAuctioneer() ? auction.auctioneerRole().deliveries() : null);
    }

    private static NodeStatus.LogReport log(
            ReplicatedGroup group, GroupReport report, Long endsInMs, DeliveryReport deliveries) {
        GroupStatus s = group.status();
        List<NodeStatus.Holder> holders = s.holders().stream()
                .map(h ->
                        new NodeStatus.Holder(h.node().uid().toString(), h.acceptor(), h.up(), h.heldIndex(), h.lag()))
                .toList();
        return new NodeStatus.LogReport(
                s.promisedEpoch(),
                s.firstIndex(),
                orEmpty(s.leader()),
                holders,
                endsInMs,
                report.state() == GroupReport.State.FOLLOWING ? null : report.replicas(),
                report.state(),
                deliveries);
    }

    private static String orEmpty(Uid uid) {
        return uid.isNobody() ? "" : uid.toString();
    }
}
