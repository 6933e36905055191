package org.gavel.protocol.client.requests;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.RequestKind;

/** Sends requests to single nodes, and matches their replies. A node that does not reply is not asked again. */
public final class DirectCalls {
    private final Host host;
    private final Links links;
    private final Uid sender;
    private final Map<Long, CompletableFuture<String>> awaited = new HashMap<>();

    public DirectCalls(Host host, Links links, Uid sender) {
        this.host = host;
        this.links = links;
        this.sender = sender;
    }

    /** Returns the body of the reply. It fails with a {@link RefusedException} or a {@link NoAnswerException}. */
    public CompletableFuture<String> ask(NodeRef node, RequestKind kind, String argument, long waitMs) {
        long id = host.random();
        CompletableFuture<String> answer = new CompletableFuture<>();
        awaited.put(id, answer);
        Host.Cancellable timeout = host.schedule(
                waitMs, () -> answer.completeExceptionally(new NoAnswerException(node + " does not answer")));
        links.send(node, Links.NODE_GROUP, kind.request(id, sender, argument));
        return answer.whenComplete((body, failure) -> {
            timeout.cancel();
            awaited.remove(id);
        });
    }

    public void onReply(AuctionMessage.Reply reply) {
        CompletableFuture<String> answer = awaited.get(reply.requestId());
        if (answer != null) {
            switch (reply.code()) {
                case OK -> answer.complete(reply.body());
                case REFUSED -> answer.completeExceptionally(new RefusedException(reply.body()));
                default -> answer.completeExceptionally(new NoAnswerException(reply.body()));
            }
        }
    }

    public void close() {
        List.copyOf(awaited.values())
                .forEach(answer -> answer.completeExceptionally(new RefusedException("this client is closed")));
    }
}
