package org.gavel.node.server.api;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.replication.GroupStatus;
import org.gavel.node.server.replication.ReplicaTable;
import org.gavel.node.server.replication.ReplicatedGroup;
import org.gavel.protocol.election.ElectionStatus;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkCounters;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.Replicas;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;

/** What a watcher's inspector shows of each protocol, beyond what every watcher needs. */
final class StatusDetails {
    private StatusDetails() { }

    static NodeStatus.Details of(NodeContext context, CurrentRing current, AuctionGroup auction, List<NodeStatus.OtherAuction> others, LinkCounters counters, FaultHandler faults) {
        List<NodeStatus.ElectionReport> elections = new ArrayList<>();
        if (current.ring() != null) {
            elections.add(election(Links.RING_GROUP, current.ring().election().status()));
        }
        if (auction != null) {
            elections.add(election(auction.number(), auction.electionStatus()));
        }
        List<NodeStatus.Doubt> doubts = context.health().suspects().entrySet().stream().map(s -> new NodeStatus.Doubt(s.getKey().uid().toString(), s.getValue().sentence())).toList();
        return new NodeStatus.Details(context.settings().allowFaults(), context.settings().heartbeatMs(), elections, link(context, current.view(), counters),
            current.ring() == null ? null : log(current.ring().group(), current.leader(), null), auction == null ? null : log(auction),
            participants(auction), doubts,
            faults.control().isSupervised() ? true : null, faults.faults().isEmpty() ? null : faults.faults(), faults.control().hostName(), others.isEmpty() ? null : others);
    }

    static NodeStatus.OtherAuction other(AuctionGroup auction, String role, NodeStatus.LogStatus log) {
        return new NodeStatus.OtherAuction(auction.auctionId(), role, log, log(auction), election(auction.number(), auction.electionStatus()), participants(auction));
    }

    private static int participants(AuctionGroup auction) {
        return auction == null || !auction.isAuctioneer() ? -1 : auction.auctioneerRole().participants();
    }

    private static NodeStatus.ElectionReport election(long group, ElectionStatus s) {
        return new NodeStatus.ElectionReport(group, s.state().name().toLowerCase(java.util.Locale.ROOT), s.view().toString(), s.epoch(), s.candidate(),
            orEmpty(s.best()), orEmpty(s.leader()), s.passed(), s.swallowed(), s.hops(), orEmpty(s.successor()), s.because());
    }

    private static NodeStatus.LinkReport link(NodeContext context, RingView view, LinkCounters c) {
        NodeRef successor = view == null ? null : view.successor(context.self().uid()).map(Member::node).orElse(null);
        return new NodeStatus.LinkReport(c.received(), c.delivered(), c.duplicates(), c.acksAlone(), c.malformed(), c.windowFull(), c.links(),
            successor == null ? 0 : context.links().roundTripMicros(successor));
    }

    private static NodeStatus.LogReport log(AuctionGroup auction) {
        return log(auction.group(), auction.auctioneer(), auction.isAuctioneer() ? auction.auctioneerRole().endsInMs() : null);
    }

    private static NodeStatus.LogReport log(ReplicatedGroup group, NodeRef leader, Long endsInMs) {
        GroupStatus s = group.status();
        List<NodeStatus.Holder> holders = s.holders().stream()
            .map(h -> new NodeStatus.Holder(h.node().uid().toString(), h.acceptor(), h.up(), h.heldIndex(), h.lag())).toList();
        return new NodeStatus.LogReport(s.promisedEpoch(), s.firstIndex(), orEmpty(s.leader()), holders, endsInMs,
            leader != null && s.role() == GroupStatus.Role.FOLLOWER ? null : replicas(group));
    }

    private static Replicas replicas(ReplicatedGroup group) {
        List<Replicas.Row> rows = group.replicas().rows().stream().map(row -> new Replicas.Row(row.node().uid().toString(), Long.toHexString(row.logId()),
            row.isAcceptor(), (row.health() == Health.CONFIRMED_DEAD ? ReplicaTable.State.LOST : row.state()).word(), row.isForgotten(), !row.health().isDead(), row.matchIndex(), !row.node().process().isLasting())).toList();
        List<List<String>> configurations = group.configurations().size() < 2 ? null
            : group.configurations().stream().map(one -> one.acceptors().stream().map(acceptor -> acceptor.node().uid().toString()).toList()).toList();
        return group.tally().map(tally -> new Replicas(tally.needed(), tally.present().size(), tally.margin(), rows, configurations)).orElse(null);
    }

    private static String orEmpty(Uid uid) {
        return uid.isNobody() ? "" : uid.toString();
    }
}
