package org.gavel.protocol.client.requests;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Message;

/** Kill, pause and isolate: sent to the very start that status named, acknowledged before they act (protocol.md section 11). */
public final class FaultCalls {
    /** Faults under way; further ones are refused. */
    static final int FAULTS_MAX = 256;
    /** A command is sent once: one that was not answered by then never will be, even if its caller would wait for ever. */
    private static final long ANSWER_MS = 15_000;
    /** A link that the node does not know, as its process is another one than when it was opened, is renewed within this; a later word of it may follow a command that was obeyed. */
    private static final long RENEWED_MS = 500;

    private record Call(CompletableFuture<NodeInfo> answer, NodeInfo node, long sentAtMs) { }

    private final Host host;
    private final Links links;
    private final ClientSettings settings;
    private final Map<Long, Call> underWay = new LinkedHashMap<>();

    public FaultCalls(Host host, Links links, ClientSettings settings) {
        this.host = host;
        this.links = links;
        this.settings = settings;
    }

    public CompletableFuture<NodeInfo> send(NodeInfo node, String fault, long forMs) {
        CompletableFuture<NodeInfo> answer = new CompletableFuture<>();
        NodeRef target = new NodeRef(Uid.parseHex(node.uid()), node.incarnation(), Address.parse(node.address()), node.name(),
                ProcessIdentity.UNKNOWN);
        long id = host.random();
        if (underWay.size() >= FAULTS_MAX || !links.send(target, Links.NODE_GROUP, new Message.Fault(id, target.peer(), fault, forMs))) {
            answer.completeExceptionally(new RefusedException("too many commands to " + node.name() + " are pending; wait for their answers"));
            return answer;
        }
        underWay.put(id, new Call(answer, node, host.nowMs()));
        host.schedule(settings.timeoutMs() > 0 ? settings.timeoutMs() : ANSWER_MS, () -> fail(id, new NoAnswerException(node.name() + " at "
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
            call.answer.complete(call.node);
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
