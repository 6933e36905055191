package org.gavel.protocol.membership;

import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Message;

/** Announces the ring to nodes outside it, and reacts to other rings of the same cluster (protocol.md section 4). */
public final class OtherRings {
    /** Another ring is no longer reported after this many heartbeats without an announcement. */
    static final int SPLIT_BEATS = 3;

    private final NodeContext context;
    private final RingGroup<?> ring;
    private long lastAnswerMs = Long.MIN_VALUE / 2;
    private boolean dissolving;
    /** True if the ring had no quorum at the last heartbeat. */
    private boolean wasPaused;

    private String split;
    private long splitSeenMs;

    OtherRings(NodeContext context, RingGroup<?> ring) {
        this.context = context;
        this.ring = ring;
    }

    /** Resets the state at the start of each epoch in which this node is the manager. */
    void begin() {
        dissolving = false;
        wasPaused = false;
    }

    void beat() {
        announce();
        wasPaused = ring.isPaused();
    }

    void announce() {
        if (mayAnnounce()) {
            context.links().broadcast(Links.NODE_GROUP, announcement());
        }
    }

    /**
     * Returns true if the ring may announce itself. Without a quorum it may not, because no node should wait for it or
     * merge into it. After a pause it also waits for the replies to one heartbeat, because the members that have
     * returned may have lost their replicas.
     */
    private boolean mayAnnounce() {
        return !ring.isPaused() && !wasPaused;
    }

    private Message.Announce announcement() {
        RingView view = ring.view();
        return new Message.Announce(
                view.id(), context.self(), view.members().size(), ring.state().hasUsersData());
    }

    /** Handles an announcement on the manager. When two rings of a cluster meet, one without users' data dissolves. */
    void onAnnounce(Message.Announce other) {
        RingView view = ring.view();
        if (other.view().foundation() == view.id().foundation() || dissolving || !mayAnnounce()) {
            return;
        }
        answer(other);
        if (ring.state().hasUsersData()) {
            if (other.sold()) {
                split = "another ring of this cluster, led by " + other.inm() + " at "
                        + other.inm().address() + ", has also " + ring.state().describeUse()
                        + "; the two rings cannot merge";
                splitSeenMs = context.host().nowMs();
                context.trace(
                        TraceProtocol.DISCOVERY,
                        TraceKind.SPLIT,
                        Links.RING_GROUP,
                        other.inm().uid(),
                        split);
            }
            return;
        }
        int size = Integer.compare(view.members().size(), other.members());
        boolean smaller = size < 0
                || size == 0
                        && Long.compareUnsigned(
                                        view.id().foundation(), other.view().foundation())
                                < 0;
        if (other.sold() || smaller) {
            dissolve("the ring merges into the ring of " + other.inm());
        }
    }

    /**
     * Dissolves an empty ring if the sender stores users' data of another one. That ring may have no quorum, but it is
     * the only one that clients should find.
     */
    void onHello(Message.Hello hello) {
        boolean foreignData = hello.boundTo() != 0 && hello.boundTo() != ring.foundation();
        if (foreignData && !dissolving && ring.view() != null && !ring.state().hasUsersData()) {
            dissolve("the ring is empty, and " + hello.node() + " stores an earlier event of this cluster");
        }
    }

    private void dissolve(String reason) {
        dissolving = ring.group().propose(new Dissolution(reason).toBytes(), 0) >= 0;
    }

    /**
     * Announces this ring directly to the other manager, which may not receive broadcasts. This happens at most once
     * per heartbeat, or two rings that both remain would reply to each other for ever.
     */
    private void answer(Message.Announce other) {
        if (context.host().nowMs() - lastAnswerMs >= context.settings().heartbeatMs()) {
            lastAnswerMs = context.host().nowMs();
            context.links().sendUnreliable(other.inm(), Links.NODE_GROUP, announcement());
        }
    }

    /** Called when the dissolution was rejected because users' data came first. */
    void onDissolutionRejected() {
        dissolving = false;
    }

    /** Returns a warning while this ring and another both have users' data and so cannot merge, or null otherwise. */
    public String splitNotice() {
        return split != null
                        && context.host().nowMs() - splitSeenMs
                                <= SPLIT_BEATS * context.settings().heartbeatMs()
                ? split
                : null;
    }
}
