package org.gavel.desktop.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * Tells an auction that is paused from one that may be running where the app cannot see it. Both look the same to the
 * nodes that the app still hears, because silence does not show which side has been unplugged.
 */
public final class AuctionReach {

    private AuctionReach() {}

    /** Returns whether the auction may be taking bids that the app does not learn of. */
    public static boolean isOutOfReach(AuctionInfo info, ClusterView view) {
        if (info.status().isOver()) {
            return false;
        }
        return view.accounts()
                .auction(info)
                .map(account -> account.state() == GroupAccount.State.UNKNOWN)
                .orElse(info.standsStill() || view.isStale() && view.power().equals(PowerView.NONE));
    }

    /** Returns the auctioneer, if the app hears it and it reports a quorum. */
    static Optional<NodeView> auctioneer(AuctionInfo info, ClusterView view) {
        return NodeView.perAuction(view.nodes()).stream()
                .filter(node -> Served.by(node.status()).isThatOf(info)
                        && node.leadsAuction()
                        && node.status().auction() != null)
                .max(Comparator.comparingLong(node -> node.status().auction().epoch()))
                .filter(AuctionReach::takesBids);
    }

    /**
     * Returns whether a follower has heard a later heartbeat of its auctioneer than the app has, and still hears it.
     */
    static boolean isVouchedFor(NodeView auctioneer, List<NodeView> nodes) {
        return nodes.stream()
                .anyMatch(node -> node.isHeard() && node.role() == Role.FOLLOWER && node.vouchesFor(auctioneer));
    }

    private static boolean takesBids(NodeView node) {
        NodeStatus.LogStatus log = node.status().auction();
        return node.leadsAuction()
                && node.isHeard()
                && (log == null || log.notice() == null || !log.notice().startsWith("paused"));
    }
}
