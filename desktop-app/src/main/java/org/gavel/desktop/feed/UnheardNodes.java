package org.gavel.desktop.feed;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.client.status.KeptDownNode;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.wire.InjectedFault;

/** Makes reports for the nodes that the app knows only from others. */
public final class UnheardNodes {
    private static final NodeStatus.Details NO_DETAILS = new NodeStatus.Details(
            true,
            0,
            List.of(),
            new NodeStatus.LinkReport(0, 0, 0, 0, 0, 0, 0, 0),
            null,
            null,
            -1,
            List.of(),
            null,
            null,
            null,
            null,
            0);
    private static final NodeStatus.LogStatus NO_LOG =
            new NodeStatus.LogStatus(GroupStatus.Role.FOLLOWER, 0, 0, 0, List.of(), "", null, null);

    private UnheardNodes() {}

    /** Adds the nodes that are kept down, unless the app hears them or has seen that happen. */
    static List<NodeReport> withKeptDown(Map<String, NodeReport> heard, Market market) {
        Map<String, NodeReport> all = new TreeMap<>(heard);
        for (KeptDownNode node : market.status() == null
                ? List.<KeptDownNode>of()
                : market.status().quorums().keptDown()) {
            NodeReport known = heard.get(node.uid());
            List<InjectedFault> faults = List.of(InjectedFault.of(
                    InjectedFault.Kind.KEEP_DOWN,
                    node.forMs() + (known == null ? 0 : market.atMs() - known.heardMs())));
            if (known == null) {
                NodeInfo info = new NodeInfo(node.uid(), node.name(), node.address(), Duty.IDLE, null, 0, -1, true);
                all.put(
                        node.uid(),
                        new NodeReport(
                                status(info, "", "", "", NO_DETAILS).withFaults(faults),
                                market.atMs(),
                                market.atMs(),
                                DownCause.CRASHED,
                                NodePower.ABSENT));
            } else if (known.isLost()
                    && known.lostMs() < market.atMs()
                    && known.power() == NodePower.ON
                    && !known.isKeptDown(market.atMs())) {
                all.put(
                        node.uid(),
                        new NodeReport(
                                known.status().withFaults(faults),
                                known.heardMs(),
                                known.lostMs(),
                                DownCause.CRASHED,
                                NodePower.ON));
            }
        }
        return List.copyOf(all.values());
    }

    /** Returns a status with only these facts. The details may be null. */
    public static NodeStatus status(
            NodeInfo node, String view, String successor, String predecessor, NodeStatus.Details details) {
        return new NodeStatus(
                node.uid(),
                node.name(),
                node.address(),
                node.incarnation(),
                NodePhase.MEMBER,
                node.role(),
                node.auctionId() == null ? "" : node.auctionId(),
                view,
                0,
                "",
                false,
                successor,
                predecessor,
                List.of(),
                null,
                NO_LOG,
                null,
                List.of(),
                0,
                0,
                0,
                details);
    }
}
