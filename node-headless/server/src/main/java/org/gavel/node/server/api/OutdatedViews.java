package org.gavel.node.server.api;

import java.util.Map;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;

/**
 * Notes which members have an earlier view than others. While the ring has no manager, they leave clients to a member
 * that knows more (protocol.md section 8). Whether they respond is the failure detector's business.
 */
public final class OutdatedViews {
    /** This covers three rounds of {@code Hello}. */
    private static final long OUTDATED_MS = 3_500;

    private final NodeContext context;
    private final CurrentRing current;
    private final long startedMs;

    /** When each node, this one included, was last seen to have an earlier view than another. */
    private final Map<Uid, Long> outdatedAtMs = BoundedCollections.map(RingView.MEMBERS_MAX);

    /** When each member last named its view in a heartbeat. */
    private final Map<Uid, Long> namedViewAtMs = BoundedCollections.map(RingView.MEMBERS_MAX);

    OutdatedViews(NodeContext context, CurrentRing current) {
        this.context = context;
        this.current = current;
        startedMs = context.host().nowMs();
    }

    /** Notes a node with a later view. A restarted member keeps sending {@code Hello} until it has a manager. */
    public void onHelloReply(Message.HelloReply reply) {
        if (current.view() != null && reply.view().isNewerThan(current.view().id())) {
            markOutdated(context.self());
        }
    }

    /** Notes a node with an earlier view, which will learn that from this node's reply. */
    public void onHello(Message.Hello hello) {
        RingView view = current.view();
        if (view == null) {
            return;
        }
        boolean isBehind = view.id().isNewerThan(hello.view());
        if (context.policy().monitorsAllMembers()
                && !(current.isManager() && !current.ring().isPaused())
                && view.contains(hello.node().peer())
                && !context.isSelf(hello.node())) {
            // A deaf voter may not know this node, or its present port, so that only its Hello arrives.
            context.detector().check(hello.node(), FailureCause.DEAF);
        }
        if (isBehind && !hello.node().uid().equals(context.self().uid())) {
            markOutdated(hello.node());
        }
    }

    /** Compares the views of two members. One that has slept through a change sends no {@code Hello}. */
    public void onHeartbeat(NodeRef sender, Message.Heartbeat heartbeat) {
        RingView view = current.view();
        if (context.policy().monitorsAllMembers()) {
            namedViewAtMs.put(sender.uid(), context.host().nowMs());
            if (view != null && !view.id().equals(heartbeat.view())) {
                markOutdated(view.id().isNewerThan(heartbeat.view()) ? sender : context.self());
            }
        }
    }

    private void markOutdated(NodeRef node) {
        outdatedAtMs.put(node.uid(), context.host().nowMs());
    }

    /** A member that should send heartbeats here, but only answers probes, has a view from before this node joined. */
    boolean isOutdated(NodeRef node) {
        long nowMs = context.host().nowMs();
        Long atMs = outdatedAtMs.get(node.uid());
        return atMs != null && nowMs - atMs < OUTDATED_MS
                || context.policy().monitorsAllMembers()
                        && !context.isSelf(node)
                        && nowMs - namedViewAtMs.getOrDefault(node.uid(), startedMs)
                                > context.settings().waits().silenceMs();
    }
}
