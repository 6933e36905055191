package org.gavel.desktop.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.identity.Uid;

/** A partition that a lesson or a user has made. */
@FunctionalInterface
public interface Partition {
    Partition NONE = (one, other) -> false;

    /** Returns whether datagrams between the two nodes are dropped, in one direction or in both. */
    boolean separates(Uid one, Uid other);

    /** Returns the partition between these nodes and all others. */
    static Partition around(Set<Uid> cutOff) {
        return cutOff.isEmpty() ? NONE : (one, other) -> cutOff.contains(one) != cutOff.contains(other);
    }

    /** Returns the partition between these sides. Other nodes are separated from nobody. */
    static Partition between(List<List<Uid>> sides) {
        Map<Uid, Integer> numbers = new HashMap<>();
        sides.forEach(side -> side.forEach(node -> numbers.put(node, sides.indexOf(side))));
        return sides.isEmpty()
                ? NONE
                : (one, other) -> numbers.containsKey(one)
                        && numbers.containsKey(other)
                        && !numbers.get(one).equals(numbers.get(other));
    }

    /** Returns the view with each node as its own side sees it. Across a partition, every node looks suspect. */
    default ClusterView fromEachSide(ClusterView view) {
        if (this == NONE) {
            return view;
        }
        List<NodeView> nodes = view.nodes().stream()
                .map(node -> isSuspectedOnlyFromAfar(node, view)
                        ? node.with(node.role(), node.auctionId(), NodeHealth.ALIVE, node.electing())
                        : node)
                .toList();
        return view.with(nodes, view.elections());
    }

    private boolean isSuspectedOnlyFromAfar(NodeView node, ClusterView view) {
        return node.health() == NodeHealth.SUSPECTED
                && node.seenMsAgo() <= ClusterModel.MISSED_BEATS * ClusterModel.HEARTBEAT_MS
                && view.nodes().stream()
                        .filter(witness -> !separates(witness.uid(), node.uid()))
                        .map(witness -> witness.status().suspicions())
                        .noneMatch(suspects -> suspects != null
                                && suspects.contains(node.status().uid()));
    }
}
