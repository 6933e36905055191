package org.gavel.node.client.event;

import java.util.List;
import org.gavel.protocol.identity.Uid;

/**
 * Decides when a leaving computer may stop its next node. Each node stops only after the ring and the sales have
 * replaced the one before, so that every group keeps its quorum.
 */
final class Handover {
    /** A sale's report can be one heartbeat old, so it must be complete in this many checks in a row. */
    private static final int STEADY_CHECKS = 2;

    /** A node that has not been replaced after this many checks, or about a minute, will not be. */
    private static final int CHECKS_MAX = 30;

    /** What a check has found. */
    enum Progress {
        UNDER_WAY,
        /** All nodes have stopped, and the event has replaced them. */
        COMPLETE,
        /** The event has paused, and may need the stopped nodes to continue. */
        INTERRUPTED,
        /** The other computers cannot replace this one. */
        IMPOSSIBLE
    }

    private final List<Uid> nodes;
    private int stopped;
    private int checks;
    private int steadyChecks;

    Handover(List<Uid> nodes) {
        this.nodes = nodes;
    }

    List<Uid> stoppedNodes() {
        return nodes.subList(0, stopped);
    }

    Progress check(Presence presence) {
        if (!presence.hasMajority() || presence.isAnySalePaused()) {
            return Progress.INTERRUPTED;
        }
        steadyChecks = canSpareANode(presence) ? steadyChecks + 1 : 0;
        if (steadyChecks < STEADY_CHECKS) {
            return ++checks < CHECKS_MAX ? Progress.UNDER_WAY : Progress.IMPOSSIBLE;
        }
        if (stopped == nodes.size()) {
            return Progress.COMPLETE;
        }
        stopped++;
        checks = 0;
        steadyChecks = 0;
        return Progress.UNDER_WAY;
    }

    private boolean canSpareANode(Presence presence) {
        long staying = presence.status().nodes().size()
                - nodes.stream().filter(presence::isMember).count();
        return presence.isWritable()
                && presence.missing().isEmpty()
                && stoppedNodes().stream().noneMatch(presence::isMember)
                && presence.hasAcceptors(Presence.ACCEPTORS)
                && staying >= Presence.ACCEPTORS;
    }
}
