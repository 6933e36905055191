package org.gavel.protocol.client.requests;

import java.util.Map;
import java.util.function.Consumer;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.LookupState;
import org.gavel.protocol.text.PlainText;

/**
 * Notices that two clusters answer under one name. A manager reports another cluster in its lookup replies, so the
 * warning does not depend on which one answers first. Without a manager, the client compares the replies itself.
 */
public final class ClusterWarning {
    private static final int RINGS_MAX = 8;

    private record Sighting(NodeRef node, long atMs) {}

    private final Host host;
    private final String cluster;
    /** The rings without a quorum that have answered, by cluster instance ID. */
    private final Map<Long, Sighting> withoutQuorum = BoundedCollections.map(RINGS_MAX);

    private Consumer<String> listener = sentence -> {};
    private String current;
    private boolean reported;

    ClusterWarning(Host host, String cluster) {
        this.host = host;
        this.cluster = cluster;
    }

    public void listen(Consumer<String> newListener) {
        listener = newListener;
    }

    /** Returns the warning for the latest answer, or null if only one cluster is known. */
    public String current() {
        return current;
    }

    void onReply(AuctionMessage.LookupReply reply) {
        if (!QuorumPreference.hasQuorum(reply) && !reply.view().isNone()) {
            withoutQuorum.put(reply.view().foundation(), new Sighting(reply.answerer(), host.nowMs()));
        }
    }

    /** Updates the warning when the client decides to use the ring that sent this reply. */
    void onUsed(AuctionMessage.LookupReply reply) {
        boolean quorum = QuorumPreference.hasQuorum(reply);
        boolean fromManager = quorum && reply.inm().sameStart(reply.answerer());
        if (reply.view().isNone() || quorum && !fromManager && current != null) {
            return;
        }
        String cause = fromManager && reply.auctionState() != LookupState.STANDSTILL ? reply.notice() : null;
        cause = cause == null ? causeFromReplies(reply, quorum) : cause;
        current = cause == null
                ? null
                : PlainText.line("two clusters are named '" + cluster + "': " + cause
                        + ". This answer comes from the cluster of " + describe(reply.answerer())
                        + ". Stop the nodes that you do not need, or give them another --cluster name");
        if (current != null && !reported) {
            listener.accept(current);
        }
        reported = current != null;
    }

    private String causeFromReplies(AuctionMessage.LookupReply used, boolean quorum) {
        withoutQuorum.remove(used.view().foundation());
        withoutQuorum.values().removeIf(sighting -> host.nowMs() - sighting.atMs() > QuorumPreference.RECENT_MS);
        return withoutQuorum.values().stream()
                .findFirst()
                .map(sighting -> describe(sighting.node()) + " belongs to the other one, "
                        + (quorum ? "which has no quorum" : "and neither has a quorum"))
                .orElse(null);
    }

    private static String describe(NodeRef node) {
        return node + " at " + node.address();
    }
}
