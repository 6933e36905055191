package org.gavel.protocol.membership;

import java.util.Optional;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.LogEntry;

/** What a manager does besides admitting and evicting members. Each node has one of these for each ring it enters. */
public interface ManagerDuties {
    default MemberRules memberRules() {
        return new MemberRules() {};
    }

    /** Reports that this node has begun an epoch as the manager. */
    default void start() {}

    /** Reports that this node is no longer the manager. */
    default void stop() {}

    /**
     * Does what is due at the manager's heartbeat.
     *
     * @param reviewView makes the manager check whether the view should change
     */
    default void beat(Runnable reviewView) {}

    /** Handles a view that this node has installed. */
    default void onView(RingView view, boolean isManager) {}

    /** Handles a committed command, and the outcome that the state machine has given it. */
    default void onCommand(LogEntry entry, byte[] outcome, boolean isManager) {}

    /** Returns why a node cannot be admitted under its name, or nothing if it can. */
    default Optional<String> nameRefusal(NodeRef node) {
        return Optional.empty();
    }

    /** Returns true if the leader of another group monitors this member, so that the manager need not. */
    default boolean isVouchedFor(NodeRef node) {
        return false;
    }
}
