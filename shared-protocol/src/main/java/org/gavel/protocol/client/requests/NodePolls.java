package org.gavel.protocol.client.requests;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Message;

/** Sends one request to every reachable node of the cluster, and collects the replies. */
public final class NodePolls {
    /**
     * The result of a poll.
     *
     * @param bodies the body of each node's reply
     * @param silent the nodes that did not reply in time
     */
    record Replies(Map<NodeInfo, String> bodies, List<NodeInfo> silent) {}

    private static final class Poll {
        private final Map<PeerId, NodeInfo> awaited = new LinkedHashMap<>();
        private final Map<NodeInfo, String> bodies = new LinkedHashMap<>();
        private final CompletableFuture<Replies> result = new CompletableFuture<>();
    }

    private final Host host;
    private final Links links;
    private final Uid bidder;
    private final Map<Long, Poll> polls = new HashMap<>();

    public NodePolls(Host host, Links links, Uid bidder) {
        this.host = host;
        this.links = links;
        this.bidder = bidder;
    }

    /** Asks the nodes that the status lists as present. The result is complete after {@code waitMs} at the latest. */
    CompletableFuture<Replies> ask(ClusterStatus status, String kind, String argument, long waitMs) {
        long id = host.random();
        Poll poll = new Poll();
        polls.put(id, poll);
        for (NodeInfo node : status.nodes()) {
            if (!node.isMissing()) {
                poll.awaited.put(node.ref().peer(), node);
                links.send(node.ref(), Links.NODE_GROUP, new Message.Request(id, bidder, kind, argument));
            }
        }
        Host.Cancellable timeout = host.schedule(poll.awaited.isEmpty() ? 0 : waitMs, () -> finish(id));
        return poll.result.whenComplete((result, failure) -> timeout.cancel());
    }

    public void onReply(PeerId from, Message.Reply reply) {
        Poll poll = polls.get(reply.requestId());
        NodeInfo node = poll == null ? null : poll.awaited.remove(from);
        if (node != null) {
            poll.bodies.put(node, reply.body());
            if (poll.awaited.isEmpty()) {
                finish(reply.requestId());
            }
        }
    }

    public void close() {
        List.copyOf(polls.keySet()).forEach(this::finish);
    }

    private void finish(long id) {
        Poll poll = polls.remove(id);
        if (poll != null) {
            poll.result.complete(new Replies(poll.bodies, List.copyOf(poll.awaited.values())));
        }
    }
}
