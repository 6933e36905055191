package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * Adds the ring's members that were already off when the app opened. They never sent the app a status, so their reports
 * are made from the ring's list of members, and disappear when the ring forgets them.
 */
final class AbsentMachines {
    private static final String WHY = "it was already off when this app connected";
    private static final NodeStatus.LogStatus NO_LOG = new NodeStatus.LogStatus("follower", 0, 0, 0, List.of(), "");

    private AbsentMachines() {}

    /** Returns the frame's reports, followed by one for each missing member that has none. */
    static List<NodeReport> addTo(FeedFrame frame) {
        ClusterStatus ring = frame.market().status();
        if (ring == null || ring.nodes().stream().noneMatch(NodeInfo::isMissing)) {
            return frame.nodes();
        }
        Set<String> known = new HashSet<>();
        frame.nodes().forEach(report -> known.add(report.status().uid()));
        List<NodeReport> reports = new ArrayList<>(frame.nodes());
        for (int seat = 0; seat < ring.nodes().size(); seat++) {
            NodeInfo member = ring.nodes().get(seat);
            if (member.isMissing() && known.add(member.uid())) {
                reports.add(new NodeReport(status(ring, seat), frame.nowMs(), frame.nowMs(), WHY, NodePower.ABSENT));
            }
        }
        return reports;
    }

    private static NodeStatus status(ClusterStatus ring, int seat) {
        List<NodeInfo> members = ring.nodes();
        NodeInfo member = members.get(seat);
        return new NodeStatus(
                member.uid(),
                member.name(),
                member.address(),
                member.incarnation(),
                "member",
                member.role(),
                member.auctionId() == null ? "" : member.auctionId(),
                ring.viewId(),
                0,
                "",
                false,
                members.get((seat + 1) % members.size()).uid(),
                members.get((seat + members.size() - 1) % members.size()).uid(),
                List.of(),
                "",
                NO_LOG,
                null,
                List.of(),
                0,
                0,
                0,
                null);
    }
}
