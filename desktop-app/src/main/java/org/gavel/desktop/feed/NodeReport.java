package org.gavel.desktop.feed;

import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.wire.InjectedFault;

/**
 * The latest information about one node.
 *
 * @param status the last status that the node sent
 * @param heardMs when that status arrived, by the feed's clock
 * @param lostMs since when the node has been unreachable, by the feed's clock; 0 while it is reachable
 * @param lostCause how the node went down; SILENT while it is reachable
 * @param power whether the node is switched off or starting
 */
public record NodeReport(NodeStatus status, long heardMs, long lostMs, DownCause lostCause, NodePower power) {
    /** Creates the report of a node that is reachable. */
    public static NodeReport heard(NodeStatus status, long heardMs, NodePower power) {
        return new NodeReport(status, heardMs, 0, DownCause.SILENT, power);
    }

    /** Returns the number of the group whose auction a node serves, or 0 if it names none. */
    public static long auctionGroup(NodeStatus status) {
        if (status.auctionId().isEmpty()
                || status.details() == null
                || status.details().elections() == null) {
            return 0;
        }
        return status.details().elections().stream()
                .mapToLong(NodeStatus.ElectionReport::group)
                .filter(group -> group != Links.RING_GROUP)
                .findFirst()
                .orElse(0);
    }

    public boolean isLost() {
        return lostMs != 0;
    }

    /** Returns whether the node was killed, and its supervisor is waiting for a request to restart it. */
    public boolean isKeptDown(long nowMs) {
        return (power == NodePower.ON || power == NodePower.ABSENT) && has(InjectedFault.Kind.KEEP_DOWN, nowMs);
    }

    boolean has(InjectedFault.Kind kind, long nowMs) {
        return status.faultsAfter(nowMs - heardMs).stream().anyMatch(fault -> fault.kind() == kind);
    }

    NodeReport with(NodePower newPower) {
        return new NodeReport(status, heardMs, lostMs, lostCause, newPower);
    }
}
