package org.gavel.desktop.screens.election;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.NodePresence;

/** Decides whether the present state of the cluster makes an election's steps or result misleading. */
record Overtaken(ElectionScript script, ClusterView present) {
    /** The reports of one fault, or of one election, reach the app within this time of each other. */
    private static final long SAME_MOMENT_MS = 1_000;

    /** Returns whether the steps would hide a fault that has happened since the election ended in this view. */
    boolean byLaterFault(ClusterView atEnd) {
        return script.isFinished()
                && atEnd.nodes().stream()
                        .filter(then -> atEnd.responds(then) && !then.uid().equals(script.former()))
                        .anyMatch(then -> present.node(then.uid())
                                .filter(now -> hasFailed(then, now))
                                .isPresent());
    }

    /** A node that fell silent together with the former leader is noticed later, but has sent nothing in between. */
    private boolean hasFailed(NodeView then, NodeView now) {
        long reportedMs = present.nowMs() - now.seenMsAgo();
        return now.status().faultsAfter(0).size() > then.status().faultsAfter(0).size()
                || !present.responds(now) && reportedMs > script.endedMs()
                || now.presence(present.power()) == NodePresence.DOWN
                        && present.nowMs() - now.downMs() > script.endedMs() + SAME_MOMENT_MS;
    }

    /** Returns whether the election cannot finish, so that the reason should be shown instead. */
    boolean byLostQuorum(boolean hasStalled) {
        return !script.isFinished()
                && account()
                        .filter(group -> group.needsRestart() || hasStalled && group.lacksQuorum())
                        .isPresent();
    }

    /**
     * Returns whether the winner no longer leads.
     *
     * @param successor the node to which the result says that the winner has handed over. That keeps the result of a
     *     crash true, whereas "stopped responding" would read as the present state.
     */
    boolean byAnotherLeader(Optional<Uid> successor) {
        Uid expected = successor
                .filter(any -> script.cause() == ElectionAccount.Cause.ENDED)
                .orElse(script.leader());
        return present.nowMs() - script.endedMs() > SAME_MOMENT_MS
                && present.elections().scripts().stream()
                        .noneMatch(other -> other.group() == script.group()
                                && !other.isFinished()
                                && other.cause() == ElectionAccount.Cause.YIELDED)
                && account()
                        .filter(group -> group.needsRestart()
                                || group.state() == GroupState.SERVING
                                        && !List.of(expected, script.leader()).contains(group.leader()))
                        .isPresent();
    }

    private Optional<GroupAccount> account() {
        return present.accounts()
                .all()
                .filter(group -> group.isCounted() && group.group() == script.group())
                .findFirst();
    }
}
