package org.gavel.desktop.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.gavel.desktop.feed.FeedBuffer;
import org.gavel.desktop.feed.NodePower;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * Tells an auction that is paused from one that may be running where the app cannot see it. Both look the same to the
 * nodes that the app still hears, because silence does not show which side has been unplugged.
 */
public final class AuctionReach {
    /** Two of an auction's three acceptors are a quorum. */
    static final int QUORUM = 2;

    private AuctionReach() {}

    /** Returns whether the auction may be taking bids that the app does not learn of. */
    public static boolean isOutOfReach(AuctionInfo info, ClusterView view) {
        boolean anyMember = NodeView.perAuction(view.nodes()).stream()
                .anyMatch(node -> Served.by(node.status()).isThatOf(info));
        return !anyMember && view.isStale() && view.power().equals(PowerView.NONE)
                || isOutOfReach(info, view.nodes(), view.power());
    }

    static boolean isOutOfReach(AuctionInfo info, List<NodeView> nodes, PowerView power) {
        List<NodeView> members = NodeView.perAuction(nodes).stream()
                .filter(node -> Served.by(node.status()).isThatOf(info))
                .toList();
        if (info.status().isOver() || members.stream().anyMatch(AuctionReach::takesBids)) {
            return false;
        }
        if (members.stream().anyMatch(node -> node.leadsAuction() && !isHeard(node) && isVouchedFor(node, members))) {
            return true;
        }
        List<NodeView> unheard = members.stream()
                .filter(node -> !isHeard(node) && !isHeldDown(node, power))
                .toList();
        // A node that has long been silent leaves the picture, although the auction still waits for it.
        int absent = info.copies() == null ? 0 : Math.max(0, info.copies().total() - members.size());
        boolean anySilent = absent > 0 || unheard.stream().anyMatch(node -> Failure.of(node.why()) == Failure.SILENT);
        // A crashed node counts too, because it may have been restarted beyond the same partition.
        return anySilent
                && (unheard.size() + absent >= QUORUM || members.stream().noneMatch(AuctionReach::isHeard));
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
        long periodMs = ClusterModel.heartbeatMs(auctioneer.status());
        return nodes.stream()
                .filter(node -> isHeard(node)
                        && node.role() == Role.FOLLOWER
                        && node.status().lastHeardMs() != null)
                .anyMatch(follower -> follower.status().lastHeardMs().stream()
                        .anyMatch(heard -> heard.uid()
                                        .equals(auctioneer.status().uid())
                                && heard.ageMs() >= 0
                                && !ClusterModel.isOverdue(auctioneer.status(), heard.ageMs())
                                && heard.ageMs() + follower.seenMsAgo() < auctioneer.seenMsAgo() - periodMs / 2));
    }

    static boolean takesBids(NodeView node) {
        NodeStatus.LogStatus log = node.status().auction();
        return node.leadsAuction()
                && isHeard(node)
                && (log == null || log.notice() == null || !log.notice().startsWith("paused"));
    }

    /** A node that the others have declared dead still counts if it has reported since. */
    static boolean isHeard(NodeView node) {
        return !ClusterModel.isLate(node.status(), node.seenMsAgo())
                && (node.health().isLiving() || node.seenMsAgo() < node.downMs());
    }

    /** Returns whether the node is known to do nothing, because a user has switched it off or silenced it. */
    private static boolean isHeldDown(NodeView node, PowerView power) {
        return power.of(node.uid()) != NodePower.ON && node.why().equals(FeedBuffer.POWER_CUT)
                || power.of(node.uid()) == NodePower.OFF
                || node.status().faultsAfter(node.seenMsAgo()).stream()
                        .anyMatch(fault -> fault.kind().silences());
    }
}
