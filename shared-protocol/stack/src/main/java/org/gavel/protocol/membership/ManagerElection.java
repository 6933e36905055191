package org.gavel.protocol.membership;

import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;

/** Says who takes part in the election of a ring's manager. */
public final class ManagerElection extends LeaderElection {
    private final RingGroup<?> ring;

    private NodeRef ahead;
    private ViewId viewAhead = ViewId.NONE;

    ManagerElection(NodeContext context, RingGroup<?> ring) {
        super(context, ring.group(), Links.RING_GROUP, "manager", ring.links(), context.health(), () -> {});
        this.ring = ring;
    }

    /** The idle nodes may have bootstrapped another ring during a partition, and then answer probes but no token. */
    @Override
    protected Ballot ballot(boolean isLastResort) {
        RingView view = ring.view();
        return view == null
                ? null
                : new Ballot(
                        view.id(),
                        view.nodes(),
                        node -> isLastResort
                                || ring.state()
                                        .isPreferredManager(node, context().policy()));
    }

    @Override
    protected NodeRef member(Uid uid) {
        return ring.state().view().member(uid).map(Member::node).orElse(null);
    }

    @Override
    protected void onViewSeen(NodeRef sender, ViewId view) {
        if (isAhead(view)) {
            ahead = sender;
            viewAhead = view;
        }
    }

    @Override
    protected boolean isJoining() {
        return !ring.isMember(context().self().peer());
    }

    @Override
    protected boolean expectsHeartbeats() {
        return ring.hasThisNode();
    }

    /** Returns a member that knows a later view of this ring, or null. */
    public NodeRef ahead() {
        return isAhead(viewAhead) ? ahead : null;
    }

    private boolean isAhead(ViewId view) {
        return ring.view() != null && view.isNewerThan(ring.view().id());
    }
}
