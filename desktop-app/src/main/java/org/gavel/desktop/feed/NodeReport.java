package org.gavel.desktop.feed;

import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.wire.InjectedFault;

/**
 * The latest information about one node.
 *
 * @param status the last status that the node sent
 * @param heardMs when that status arrived, by the feed's clock
 * @param lostMs since when the node has been unreachable, by the feed's clock; 0 while it is reachable
 * @param lostWhy the reason for that; empty while the node is reachable
 * @param power whether the node is switched off or starting
 */
public record NodeReport(NodeStatus status, long heardMs, long lostMs, String lostWhy, NodePower power) {
    /** Creates the report of a node that has power. */
    public NodeReport(NodeStatus status, long heardMs, long lostMs, String lostWhy) {
        this(status, heardMs, lostMs, lostWhy, NodePower.ON);
    }

    public boolean isLost() {
        return lostMs != 0;
    }

    /** Returns whether the node was killed, and its supervisor is waiting for a request to restart it. */
    public boolean isKeptDown(long nowMs) {
        return power == NodePower.ON && has(InjectedFault.Kind.KEEP_DOWN, nowMs);
    }

    boolean has(InjectedFault.Kind kind, long nowMs) {
        return status.faultsAfter(nowMs - heardMs).stream().anyMatch(fault -> fault.kind() == kind);
    }

    NodeReport with(NodePower newPower) {
        return new NodeReport(status, heardMs, lostMs, lostWhy, newPower);
    }
}
