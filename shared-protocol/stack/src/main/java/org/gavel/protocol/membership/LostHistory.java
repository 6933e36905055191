package org.gavel.protocol.membership;

import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.ViewId;

/**
 * Notices that a node's view belongs to a history that the event has lost in a rollback. Such a view looks newer than
 * the manager's, so the node would ignore being turned away.
 */
final class LostHistory {
    private final NodeContext context;
    private long firstMs;
    private long lastMs = Long.MIN_VALUE;

    LostHistory(NodeContext context) {
        this.context = context;
    }

    /**
     * Handles a manager's message that its view, which is not newer than this node's, lacks this node. A manager that
     * has been replaced says that too, but only until it misses its quorum.
     */
    void onTurnedAway(RingGroup<?> ring, ViewId managersView) {
        ViewId own = ring.view().id();
        if (!context.policy().recoversByItself()
                || ring.isLed()
                || own.foundation() != managersView.foundation()
                || EpochGeneration.isHigher(own.epoch(), managersView.epoch())) {
            return;
        }
        long nowMs = context.host().nowMs();
        long silenceMs = context.settings().waits().silenceMs();
        if (lastMs < nowMs - silenceMs) {
            firstMs = nowMs;
        }
        lastMs = nowMs;
        if (nowMs - firstMs > 2 * silenceMs) {
            context.restarts().startOver("the event has been rolled back to a time without this node");
        }
    }
}
