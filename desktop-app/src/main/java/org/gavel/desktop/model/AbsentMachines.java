package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.desktop.feed.UnheardNodes;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.StatusReports;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.replication.Replicas;

/**
 * Adds the ring's members and the auctions' voters that were already off when the app opened. They never sent the app a
 * status, so their reports are made from what the others say, and disappear when nobody waits for them any more.
 */
final class AbsentMachines {

    private AbsentMachines() {}

    /** Returns the frame's reports, followed by one for each missing node that has none. */
    static List<NodeReport> addTo(FeedFrame frame) {
        List<Replicas.Row> voters = missingVoters(frame);
        Map<String, NodeStatus> absent = new LinkedHashMap<>();
        ClusterStatus ring = frame.market().status();
        List<NodeInfo> members = ring == null ? List.of() : ring.nodes();
        for (int seat = 0; seat < members.size(); seat++) {
            NodeInfo member = members.get(seat);
            if (member.isMissing()) {
                absent.put(
                        member.uid(),
                        UnheardNodes.status(
                                member,
                                ring.viewId(),
                                members.get((seat + 1) % members.size()).uid(),
                                members.get((seat + members.size() - 1) % members.size())
                                        .uid(),
                                null));
            }
        }
        for (Replicas.Row voter : voters) {
            Replicas.Owner node = voter.owner();
            absent.computeIfAbsent(
                    voter.uid(),
                    uid -> UnheardNodes.status(
                            new NodeInfo(
                                    uid, node.name(), node.address(), Duty.IDLE, null, node.incarnation(), -1, true),
                            "",
                            "",
                            "",
                            null));
        }
        frame.nodes().forEach(report -> absent.remove(report.status().uid()));
        List<NodeReport> reports = new ArrayList<>(frame.nodes());
        absent.forEach((uid, status) -> reports.add(new NodeReport(
                status,
                frame.nowMs(),
                frame.nowMs(),
                voters.stream().anyMatch(voter -> voter.uid().equals(uid) && voter.hasCrashed())
                        ? DownCause.CRASHED
                        : DownCause.SILENT,
                NodePower.ABSENT)));
        return reports;
    }

    private static List<Replicas.Row> missingVoters(FeedFrame frame) {
        return frame.nodes().stream()
                .filter(report -> !report.isLost())
                .map(NodeReport::status)
                .flatMap(status -> Stream.concat(
                        Stream.of(StatusReports.ofRing(status)),
                        status.perAuction().stream().map(StatusReports::ofAuction)))
                .flatMap(Optional::stream)
                .filter(GroupReport::lacksQuorum)
                .flatMap(GroupReport::rows)
                .filter(row -> row.acceptor() && !row.up() && row.owner() != null)
                .toList();
    }
}
