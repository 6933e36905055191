package org.gavel.node.verification.simulation.check;

import java.util.HashMap;
import java.util.Map;
import org.gavel.node.verification.simulation.SimulatedNode;

/** At most one serving leader per (group, epoch), over the whole run (invariant 1). */
final class LeaderCheck {
    private record Reign(CommittedLog history, long epoch) { }

    private final Map<Reign, SimulatedNode> leaders = new HashMap<>();

    /** True if this is the first time that it is seen to serve in that epoch. */
    boolean serves(GroupKey group, CommittedLog history, long epoch, SimulatedNode node) {
        SimulatedNode other = leaders.putIfAbsent(new Reign(history, epoch), node);
        if (other != null && other != node) {
            throw new Violation(InvariantNames.ONE_LEADER, group + ", epoch " + epoch + ": " + node + " is the leader, but " + other + " is or was the leader too");
        }
        return other == null;
    }

    void clear() {
        leaders.clear();
    }
}
