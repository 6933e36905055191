package org.gavel.desktop.screens.ring;

import java.util.Optional;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.protocol.identity.Uid;

/**
 * The group that the ring draws in full.
 *
 * @param auctionId the auction, or an empty string for the manager's group, to which all nodes belong
 */
public record Focus(ClusterView view, String auctionId) {
    /** Returns the group whose election is playing, or else the chosen one. */
    public static Focus of(ClusterView view, String chosen) {
        ElectionScene scene = view.elections().scene();
        String served = view.group(chosen).isPresent() ? chosen : "";
        // The view of a step has the roles of its election already.
        return scene.isShown() ? new Focus(view, scene.auctionId()) : new Focus(view.in(served), served);
    }

    /** Returns the role that the node has in another group. The steps of an election show only their own. */
    Optional<Role> otherRole(NodeView node) {
        return node.otherRole()
                .filter(any ->
                        node.health().isLiving() && !view.elections().scene().isShown());
    }

    /** Returns whether the node works for another auction, and is therefore drawn as an outline. */
    public boolean isElsewhere(NodeView node) {
        RoleMark.Kind kind = RoleMark.Kind.of(node, view);
        return (kind == RoleMark.Kind.AUCTIONEER || kind == RoleMark.Kind.FOLLOWER)
                && (auctionId.isEmpty() ? view.groups().size() > 1 : !includes(node.uid()));
    }

    boolean includes(Uid node) {
        return auctionId.isEmpty()
                || auctionOf(node).equals(auctionId)
                || view.group(auctionId)
                        .filter(group -> group.members().contains(node))
                        .isPresent();
    }

    /** Returns whether the heartbeats between two nodes belong to this group. */
    boolean joins(Uid one, Uid other) {
        if (auctionId.isEmpty()) {
            return auctionOf(one).isEmpty() || !auctionOf(one).equals(auctionOf(other));
        }
        return includes(one) && includes(other);
    }

    private String auctionOf(Uid uid) {
        return view.node(uid)
                .filter(node -> node.role() != Role.INM)
                .map(NodeView::auctionId)
                .orElse("");
    }
}
