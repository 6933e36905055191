package org.gavel.desktop.model;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.protocol.identity.Uid;

/**
 * Tells which nodes are switched off or starting. A node's {@link NodeHealth} only tells whether it responds.
 *
 * @param nodes every node whose state is not {@link NodePower#ON}
 * @param slow the starting nodes that have taken so long that they may have failed again
 */
public record PowerView(Map<Uid, NodePower> nodes, Set<Uid> slow) {
    public static final PowerView NONE = new PowerView(Map.of(), Set.of());

    public PowerView {
        nodes = Map.copyOf(nodes);
    }

    static PowerView from(Collection<NodeReport> reports) {
        return new PowerView(
                reports.stream()
                        .filter(report -> report.power() != NodePower.ON)
                        .collect(Collectors.toMap(
                                report -> Uid.parseHex(report.status().uid()), NodeReport::power)),
                Set.of());
    }

    public NodePower of(Uid node) {
        return nodes.getOrDefault(node, NodePower.ON);
    }

    public int count(NodePower state) {
        return (int) nodes.values().stream().filter(state::equals).count();
    }

    /** Returns whether any node is without power because the user cut it. */
    public boolean isCut() {
        return nodes.containsValue(NodePower.OFF);
    }

    public boolean isStarting() {
        return nodes.containsValue(NodePower.STARTING);
    }
}
