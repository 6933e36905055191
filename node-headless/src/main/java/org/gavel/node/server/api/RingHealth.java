package org.gavel.node.server.api;

import java.util.Comparator;
import java.util.List;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.membership.MissingNodes;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.ring.RingView;

/** Knows which members are reachable, which node answers clients, and what the ring needs to regain its quorum. */
public final class RingHealth {
    private final NodeContext context;
    private final CurrentRing current;
    private final long startedMs;
    /** True once this process has known a manager. From then on, failure notices decide who is reachable. */
    private boolean managerSeen;

    RingHealth(NodeContext context, CurrentRing current) {
        this.context = context;
        this.current = current;
        startedMs = context.host().nowMs();
    }

    /**
     * Returns the node that answers clients, or null while this node has no view. That is the manager or, without one,
     * a read-only responder: the reachable member with the highest node ID (protocol.md section 8).
     */
    NodeRef responder() {
        RingView view = current.view();
        if (view == null) {
            return null;
        }
        if (current.isManager()) {
            return context.self();
        }
        NodeRef manager = current.leader();
        return manager != null
                ? manager
                : view.nodes().stream()
                        .filter(this::isReachable)
                        .max(Comparator.comparing(NodeRef::uid))
                        .orElse(null);
    }

    /** Returns true if this node is the one that answers clients. */
    public boolean answersForRing() {
        return context.isSelf(responder())
                && (current.isManager() || current.leader() == null && hasListenedLongEnough());
    }

    /**
     * Returns true if the member is believed to be reachable.
     *
     * <p>A restarted node reads its ring from disk, but needs several heartbeats to declare a member dead. Meanwhile
     * users would either wait or be told that all members are up. Running members send a message at once and at every
     * heartbeat, so until this node has seen a manager it counts only the members that it has heard from.
     */
    boolean isReachable(NodeRef member) {
        if (context.isSelf(member)) {
            return true;
        }
        boolean dead = current.ring() != null && current.ring().isDead(member.uid());
        return !dead && (hasSeenManager() || context.watchlist().hasHeard(member));
    }

    /** Returns the members of the view that are not reachable. */
    public List<NodeRef> missing(RingView view) {
        return view.nodes().stream().filter(node -> !isReachable(node)).toList();
    }

    private boolean hasListenedLongEnough() {
        return hasSeenManager()
                || context.host().nowMs() - startedMs >= context.settings().heartbeatMs();
    }

    private boolean hasSeenManager() {
        managerSeen |= current.leader() != null;
        return managerSeen;
    }

    /**
     * Explains why the ring is read-only and what to do about it. A manager with a quorum returns null, unless it has
     * detected another ring of this cluster that has also run auctions.
     */
    public String notice() {
        RingView view = current.view();
        if (view == null) {
            return null;
        }
        if (isManagerWithQuorum()) {
            return current.manager().otherRings().splitNotice();
        }
        List<NodeRef> missing = missing(view);
        int size = view.members().size();
        String notice = "read-only: " + (size - missing.size()) + " of " + size + " members reachable";
        if (missing.isEmpty()) {
            return current.ring().isPaused() ? notice + " (" + current.ring().pausedSentence() + ")" : notice;
        }
        String needed = nodesToSwitchOn();
        return notice + (needed == null ? "; waiting for " + MissingNodes.all(missing) : "; switch on " + needed);
    }

    /**
     * Names the machines that would restore the quorum. Only nodes that keep their log on disk qualify, because they
     * count again as soon as they run. Returns null if none are needed or if they would not be enough.
     */
    String nodesToSwitchOn() {
        RingView view = current.view();
        if (view == null || isManagerWithQuorum()) {
            return null;
        }
        List<NodeRef> missing = missing(view);
        int needed = view.members().size() / 2 + 1 - (view.members().size() - missing.size());
        List<NodeRef> durable =
                missing.stream().filter(node -> node.process().isLasting()).toList();
        return needed > 0 && durable.size() >= needed ? MissingNodes.some(needed, durable) : null;
    }

    boolean isManagerWithQuorum() {
        return current.isManager() && !current.ring().isPaused();
    }
}
