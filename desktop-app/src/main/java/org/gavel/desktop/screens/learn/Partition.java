package org.gavel.desktop.screens.learn;

import java.util.List;
import java.util.Set;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Health;
import org.gavel.desktop.model.NodeView;
import org.gavel.protocol.identity.Uid;

/**
 * The partition that a lesson has made.
 *
 * @param cutOff the nodes on one side; empty while the network is whole
 */
record Partition(Set<Uid> cutOff) {
    static final Partition NONE = new Partition(Set.of());

    boolean separates(Uid one, Uid other) {
        return cutOff.contains(one) != cutOff.contains(other);
    }

    /** Returns the view with each node as its own side sees it. Across a partition, every node looks suspect. */
    ClusterView fromEachSide(ClusterView view) {
        if (cutOff.isEmpty()) {
            return view;
        }
        List<NodeView> nodes = view.nodes().stream()
                .map(node -> isSuspectedOnlyFromAfar(node, view)
                        ? node.with(node.role(), node.auctionId(), Health.ALIVE, node.electing())
                        : node)
                .toList();
        return new ClusterView(
                view.nowMs(),
                view.connection(),
                nodes,
                view.groups(),
                view.leaders(),
                view.viewId(),
                view.alive(),
                view.sides(),
                view.banners(),
                view.tokens(),
                view.elections(),
                view.lastEvent(),
                view.lastSentence(),
                view.feedAgeMs(),
                view.eventsPerS(),
                view.eventsDropped(),
                view.market(),
                view.power());
    }

    private boolean isSuspectedOnlyFromAfar(NodeView node, ClusterView view) {
        return node.health() == Health.SUSPECTED
                && node.seenMsAgo() <= ClusterModel.MISSED_BEATS * ClusterModel.HEARTBEAT_MS
                && view.nodes().stream()
                        .filter(witness -> !separates(witness.uid(), node.uid()))
                        .map(witness -> witness.status().suspicions())
                        .noneMatch(suspects -> suspects != null
                                && suspects.contains(node.status().uid()));
    }
}
