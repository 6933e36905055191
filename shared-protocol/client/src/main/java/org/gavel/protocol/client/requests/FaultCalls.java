package org.gavel.protocol.client.requests;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Message;

/** Asks nodes for faults. A command names one incarnation, and is acknowledged before it acts (protocol.md section 11). */
public final class FaultCalls {
    /** Faults under way; further ones are refused. */
    static final int FAULTS_MAX = 256;
    /** A command is sent once: one that was not answered by then never will be, even if its caller would wait for ever. */
    private static final long ANSWER_MS = 15_000;
    /** A link that the node does not know, as its process is another one than when it was opened, is renewed within this; a later word of it may follow a command that was obeyed. */
    private static final long RENEWED_MS = 500;

    private record Call(CompletableFuture<Void> answer, long sentAtMs) { }

    private final Host host;
    private final Links links;
    private final long timeoutMs;
    private final Map<Long, Call> underWay = new LinkedHashMap<>();

    public FaultCalls(Host host, Links links, long timeoutMs) {
        this.host = host;
        this.links = links;
        this.timeoutMs = timeoutMs > 0 ? timeoutMs : ANSWER_MS;
    }

    public CompletableFuture<Void> send(NodeRef node, LongFunction<Message.Fault> commandWithId) {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        long id = host.random();
        if (underWay.size() >= FAULTS_MAX || !links.send(node, Links.NODE_GROUP, commandWithId.apply(id))) {
            answer.completeExceptionally(new RefusedException("too many commands to " + node.name() + " are pending; wait for their answers"));
            return answer;
        }
        underWay.put(id, new Call(answer, host.nowMs()));
        host.schedule(timeoutMs, () -> fail(id, new NoAnswerException(node.name() + " at "
                + node.address() + " did not answer; it may be down, paused or isolated already")));
        return answer;
    }

    /** The link was renewed: the node has not seen the command. */
    public void onUndelivered(NodeRef node, Message.Fault fault) {
        Call call = underWay.get(fault.requestId());
        if (call != null && host.nowMs() - call.sentAtMs < RENEWED_MS) {
            links.send(node, Links.NODE_GROUP, fault);
        }
    }

    public void onReply(Message.FaultReply reply) {
        Call call = underWay.remove(reply.requestId());
        if (call != null && reply.accepted()) {
            call.answer.complete(null);
        } else if (call != null) {
            call.answer.completeExceptionally(new RefusedException(reply.sentence()));
        }
    }

    public void close() {
        for (Long id : underWay.keySet().toArray(Long[]::new)) {
            fail(id, new NoAnswerException("the client was closed before the answer arrived"));
        }
    }

    private void fail(long id, ClientException failure) {
        Call call = underWay.remove(id);
        if (call != null) {
            call.answer.completeExceptionally(failure);
        }
    }
}
