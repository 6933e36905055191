package org.gavel.protocol.client.requests;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.wire.Message;

/**
 * Sends one request to every reachable node of the cluster, and collects the replies. Each node gets one request at a
 * time, so that a slow one does not work on many replies that would all come too late.
 */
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
        private final Set<PeerId> asked = new HashSet<>();
        private final Message request;
        private final long deadlineMs;

        Poll(Message request, long deadlineMs) {
            this.request = request;
            this.deadlineMs = deadlineMs;
        }
    }

    private final Host host;
    private final Links links;
    private final Uid bidder;
    private final Map<Long, Poll> polls = new LinkedHashMap<>();

    public NodePolls(Host host, Links links, Uid bidder) {
        this.host = host;
        this.links = links;
        this.bidder = bidder;
    }

    /** Asks the nodes that the status lists as present. The result is complete after {@code waitMs} at the latest. */
    CompletableFuture<Replies> ask(ClusterStatus status, RequestKind kind, String argument, long waitMs) {
        long id = host.random();
        Poll poll = new Poll(kind.request(id, bidder, argument), host.nowMs() + waitMs);
        polls.put(id, poll);
        for (NodeInfo node : status.nodes()) {
            if (!node.isMissing()) {
                poll.awaited.put(node.ref().peer(), node);
                askNext(node);
            }
        }
        Host.Cancellable timeout = host.schedule(poll.awaited.isEmpty() ? 0 : waitMs, () -> {
            finish(id);
            poll.awaited.values().forEach(this::askNext);
        });
        return poll.result.whenComplete((result, failure) -> timeout.cancel());
    }

    private void askNext(NodeInfo node) {
        PeerId peer = node.ref().peer();
        polls.values().stream()
                .filter(poll -> poll.awaited.containsKey(peer) && host.nowMs() < poll.deadlineMs)
                .findFirst()
                .ifPresent(poll -> {
                    if (poll.asked.add(peer)) {
                        links.send(node.ref(), Links.NODE_GROUP, poll.request);
                    }
                });
    }

    public void onReply(PeerId from, AuctionMessage.Reply reply) {
        Poll poll = polls.get(reply.requestId());
        NodeInfo node = poll == null ? null : poll.awaited.remove(from);
        if (node != null) {
            poll.bodies.put(node, reply.body());
            askNext(node);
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
