package org.gavel.desktop.screens.ring;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.ElectionScene;
import org.gavel.desktop.model.NodeView;

/** Narrows a view to the ring of one auction. */
final class AuctionRing {
    private AuctionRing() {}

    /**
     * Returns the view with only the nodes of this auction. It is empty if no living node serves the auction, or while
     * another group's election is on show, whose tokens would otherwise travel out of sight.
     */
    static Optional<ClusterView> of(ClusterView view, String auctionId) {
        ElectionScene scene = view.elections().scene();
        if (view.group(auctionId).isEmpty()
                || scene.isShown() && !scene.auctionId().equals(auctionId)) {
            return Optional.empty();
        }
        List<NodeView> members = view.nodes().stream()
                .filter(node -> node.auctionId().equals(auctionId) || carriesToken(node, view))
                .toList();
        return members.isEmpty() ? Optional.empty() : Optional.of(view.with(members, view.elections()));
    }

    private static boolean carriesToken(NodeView node, ClusterView view) {
        return view.tokens().stream()
                .anyMatch(token -> token.from().equals(node.uid()) || token.to().equals(node.uid()));
    }
}
