package org.gavel.desktop.model.faults;

import java.util.Comparator;
import java.util.List;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Served;
import org.gavel.protocol.monitor.NodeStatus;

/** Finds the followers that store an auction's log without being acceptors. They have no vote. */
public final class Spares {
    private Spares() {}

    /** Returns whether the node is a spare by the last report of its newest auctioneer, which may have failed since. */
    public static boolean includes(NodeView node, ClusterView view) {
        Served auction = Served.by(node.status());
        return view.nodes().stream()
                .flatMap(other -> other.status().perAuction().stream())
                .filter(status ->
                        !holders(status).isEmpty() && Served.by(status).equals(auction))
                .max(Comparator.comparingLong(status -> status.auction().epoch()))
                .filter(leader -> !leader.uid().equals(node.status().uid()))
                .stream()
                .flatMap(leader -> holders(leader).stream())
                .anyMatch(holder -> !holder.acceptor() && node.status().uid().equals(holder.uid()));
    }

    private static List<NodeStatus.Holder> holders(NodeStatus status) {
        NodeStatus.LogReport log =
                status.details() == null ? null : status.details().auctionLog();
        return status.auction() == null || log == null || log.holders() == null ? List.of() : log.holders();
    }
}
