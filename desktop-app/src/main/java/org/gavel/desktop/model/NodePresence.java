package org.gavel.desktop.model;

import org.gavel.desktop.feed.NodePower;
import org.gavel.protocol.wire.InjectedFault;

/** What the app knows about whether a node runs. */
public enum NodePresence {
    RESPONDING,
    /** It responds to the app, but the part of its group that has the most votes does not reach it. */
    CUT_OFF,
    /** It has been started, and is not ready yet. */
    STARTING,
    /** A user has frozen it for a while. */
    FROZEN,
    /** A user has disconnected it from everything. */
    ISOLATED,
    /** Nothing arrives from it. It may be off, or running where the app cannot see it. */
    SILENT,
    /** It has crashed or shut down, or a user has switched it off. */
    DOWN;

    /** Returns a node's presence towards the app, which is never {@link #CUT_OFF}. */
    public static NodePresence of(NodeView node, PowerView power) {
        boolean isMissed = node.health() == NodeHealth.LATE
                || node.health() == NodeHealth.SUSPECTED && ClusterModel.isOverdue(node.status(), node.seenMsAgo());
        boolean heard = node.isHeard() && !isMissed;
        NodePower switched = power.of(node.uid());
        if (!heard && switched == NodePower.STARTING) {
            return power.slow().contains(node.uid()) ? SILENT : STARTING;
        }
        if (switched == NodePower.OFF
                || node.has(InjectedFault.Kind.KEEP_DOWN)
                || !heard && Failure.of(node.why()) != Failure.SILENT) {
            return DOWN;
        }
        if (node.has(InjectedFault.Kind.ISOLATE)) {
            return ISOLATED;
        }
        return node.has(InjectedFault.Kind.PAUSE) ? FROZEN : heard ? RESPONDING : SILENT;
    }

    /** Returns whether the node's reports arrive. */
    public boolean isHeard() {
        return this == RESPONDING || this == CUT_OFF;
    }
}
