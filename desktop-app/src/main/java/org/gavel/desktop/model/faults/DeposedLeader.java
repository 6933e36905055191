package org.gavel.desktop.model.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.Served;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.desktop.model.log.ReportedLog;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.NodePresence;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.StatusReports;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.replication.GroupStatus;

/**
 * A running node that still believes that it leads a group, although the group is in a later epoch.
 *
 * @param log its own copy of the group's log
 * @param groupEpoch the epoch that it has not heard of
 */
public record DeposedLeader(NodeView node, GroupAccount group, NodeStatus.LogStatus log, long groupEpoch) {
    private static final Set<NodePresence> RUNNING =
            Set.of(NodePresence.RESPONDING, NodePresence.FROZEN, NodePresence.ISOLATED);

    /** Returns those of all groups, the auctions' first. */
    public static List<DeposedLeader> all(ClusterView view) {
        return view.accounts().all().flatMap(group -> of(group, view).stream()).toList();
    }

    public static List<DeposedLeader> of(GroupAccount group, ClusterView view) {
        long epoch = group.members().stream()
                .flatMap(member -> member.log().stream())
                .filter(log -> log.role() != GroupStatus.Role.CANDIDATE)
                .mapToLong(NodeStatus.LogStatus::epoch)
                .max()
                .orElse(0);
        List<DeposedLeader> deposed = new ArrayList<>();
        for (NodeView node : view.nodes()) {
            NodeStatus status = node.statusIn(group.auctionId());
            NodeStatus.LogStatus log = group.isOfRing() ? status.ringLog() : status.auction();
            if (log != null
                    && log.epoch() < epoch
                    && !node.uid().equals(group.leader())
                    && claims(status, group)
                    && RUNNING.contains(node.presence(view.power()))) {
                deposed.add(new DeposedLeader(node, group, log, epoch));
            }
        }
        return deposed;
    }

    private static boolean claims(NodeStatus status, GroupAccount group) {
        if (!group.isOfRing()) {
            return Served.by(status).equals(new Served(group.auctionId(), group.group()))
                    && StatusReports.ofAuction(status)
                            .filter(GroupReport::leads)
                            .isPresent();
        }
        // The manager of another ring of the same name has no member in common with this one.
        return StatusReports.ofRing(status).filter(GroupReport::leads).stream()
                .flatMap(GroupReport::rows)
                .anyMatch(row -> !row.uid().equals(status.uid())
                        && group.member(row.id()).isPresent());
    }

    public Role office() {
        return group.isOfRing() ? Role.INM : Role.ACTIVE;
    }

    /** Returns those of its entries that the other replicas' reports show to be superseded. */
    public List<LogCell> superseded() {
        List<ReportedLog> others = group.members().stream()
                .flatMap(member -> member.log().stream())
                .map(ReportedLog::of)
                .toList();
        return ReportedLog.of(log).cells().values().stream()
                .filter(cell ->
                        cell.state() == LogCell.State.HELD && others.stream().anyMatch(other -> other.rulesOut(cell)))
                .toList();
    }
}
