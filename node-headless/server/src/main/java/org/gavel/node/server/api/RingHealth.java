package org.gavel.node.server.api;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.gavel.node.server.account.MissingNodes;
import org.gavel.node.server.account.NodeObserver;
import org.gavel.protocol.context.MembershipPolicy;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.heartbeat.PeerTable;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.monitor.Accounting;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;
import org.gavel.protocol.monitor.Remedy;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.ClusterListing;

/** Knows which members are reachable, which node answers clients, and what the ring needs to regain its quorum. */
public final class RingHealth {

    private final NodeContext context;
    private final CurrentRing current;
    private final LeftoverNodes leftovers;
    private final OutdatedViews views;
    private final KeptDownNodes keptDown;
    private final long startedMs;

    RingHealth(NodeContext context, CurrentRing current, LeftoverNodes leftovers) {
        this.context = context;
        this.current = current;
        this.leftovers = leftovers;
        views = new OutdatedViews(context, current);
        keptDown = new KeptDownNodes(context.host());
        startedMs = context.host().nowMs();
    }

    public KeptDownNodes keptDown() {
        return keptDown;
    }

    NodeObserver observer() {
        return new NodeObserver(context, current.ring().state(), this::isReachable, keptDown::contains);
    }

    /** Says what this node believes about its ring. */
    GroupReport report() {
        return current.ring()
                .group()
                .report(
                        current.leader(),
                        node -> current.leader() != null || isReachable(node),
                        context.health()::hasCrashed);
    }

    /** Accounts for the ring from this node's own report. The node must have a view. */
    public GroupAccount account() {
        return observer().account(Accounting.Group.RING, Map.of(context.self(), report()));
    }

    public OutdatedViews views() {
        return views;
    }

    /**
     * Returns the node that answers clients, or null while this node has no view. That is the manager or, without one,
     * a read-only responder: the reachable member with the latest view and then the highest node ID (protocol.md
     * section 8).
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
                : view.members().stream()
                        .filter(member -> !current.ring().isLost(member))
                        .map(Member::node)
                        .filter(node -> isReachable(node) && !views.isOutdated(node))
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
        return !dead && (hasSeenManager() || context.health().hasHeard(member));
    }

    /**
     * Returns true if the status shows the member as present. A stall of half a second is worth a failover, but an
     * event calls a computer off only if it has crashed or has missed three heartbeats.
     */
    boolean isPresent(NodeRef member) {
        PeerTable watched = context.health();
        boolean stalls = watched.hasHeard(member)
                && !watched.hasCrashed(member)
                && watched.lastHeardAgoMs(member.uid())
                        < context.settings().waits().silenceMs();
        return isReachable(member) || context.policy().keepsSilentVoters() && stalls;
    }

    /** Describes the cluster to a stranger. A node without a ring counts only itself. */
    public ClusterListing listing() {
        RingView view = current.view();
        List<NodeRef> reachable = view == null
                ? List.of(context.self())
                : view.nodes().stream().filter(this::isReachable).toList();
        int machines =
                (int) reachable.stream().map(context::machineOf).distinct().count();
        return new ClusterListing(
                context.settings().cluster(),
                reachable.size(),
                machines,
                context.host().isSealed(),
                true,
                eventTitle());
    }

    /** The ledger has the event's current title, which may have changed since this node was started. */
    private String eventTitle() {
        String atStart = current.settings().eventTitle();
        return atStart == null || current.ring() == null
                ? atStart
                : ClusterListing.asTitle(current.ring().state().event().ledger().title())
                        .orElse(atStart);
    }

    /** Returns the members of the view that are not reachable. */
    public List<NodeRef> missing(RingView view) {
        return view.nodes().stream().filter(node -> !isReachable(node)).toList();
    }

    private boolean hasListenedLongEnough() {
        return hasSeenManager()
                || context.host().nowMs() - startedMs >= context.settings().heartbeatMs();
    }

    /** Once a node has known a manager, failure notices decide who is reachable. */
    private boolean hasSeenManager() {
        return current.ring() != null && current.ring().election().hasHadLeader();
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
        GroupAccount account = account();
        if (account.missing().stream()
                .anyMatch(voter -> voter.vote() == GroupMember.Vote.DOUBTFUL
                        && voter.presence().isHeard())) {
            return notice + "; moved or damaged data has no vote yet, so switch on "
                    + MissingNodes.all(missing, current.ring().state());
        }
        String needed = nodesToSwitchOn(account.remedy());
        return notice
                + (needed == null
                        ? "; waiting for "
                                + MissingNodes.all(missing, current.ring().state())
                        : "; switch on " + needed);
    }

    /**
     * Names the machines that would restore the quorum. Only nodes that keep their log on disk qualify, because they
     * count again as soon as they run. Returns null if none are needed or if they would not be enough.
     */
    String nodesToSwitchOn() {
        return current.view() == null || isManagerWithQuorum()
                ? null
                : nodesToSwitchOn(account().remedy());
    }

    private String nodesToSwitchOn(Remedy remedy) {
        int needed = remedy.count();
        List<NodeRef> durable = current.view().nodes().stream()
                .filter(node ->
                        remedy.candidates().stream().anyMatch(one -> one.uid().equals(node.uid())))
                .filter(node -> node.process().isLasting())
                .toList();
        return needed > 0 && durable.size() >= needed
                ? MissingNodes.some(needed, durable, current.ring().state())
                : null;
    }

    /** Describes another ring of this cluster's name that the manager has heard of, or returns null. */
    String otherRingNotice() {
        if (!isManagerWithQuorum() || current.view() == null) {
            return null;
        }
        String split = current.manager().otherRings().splitNotice();
        return split == null ? leftovers.notice(current.view()) : split;
    }

    /** Says why this node's replica of the ledger may be incomplete, or returns null if it is the real one. */
    String ledgerDoubt() {
        RingView view = current.view();
        if (!current.ring().state().founded()) {
            return view.size() >= current.settings().founders()
                    ? "This cluster is new, and is still forming. Try again in a moment."
                    : "This cluster is new and has only " + view.size() + " of the "
                            + current.settings().founders()
                            + " nodes that it needs. If an event was held, switch its other machines on.";
        }
        if (isManagerWithQuorum()) {
            return null;
        }
        if (context.policy() == MembershipPolicy.EVENT) {
            return "The event is paused, so what was entered last may be missing.";
        }
        int running = view.size() - missing(view).size();
        return running == view.size()
                ? "The cluster is read-only, so what was entered last may be missing."
                : "The cluster is read-only, with " + running + " of " + view.size()
                        + " nodes responding, so what was entered last may be missing.";
    }

    /** Returns true if the ring has no working manager although a quorum is reachable. */
    boolean isElecting() {
        return !isManagerWithQuorum() && !account().lacksQuorum();
    }

    boolean isManagerWithQuorum() {
        return current.isManager() && !current.ring().isPaused();
    }
}
