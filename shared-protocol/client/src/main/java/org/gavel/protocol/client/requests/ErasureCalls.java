package org.gavel.protocol.client.requests;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.Erasure;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.ring.NodeJson;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Json;

/** Asks the ring to erase names, and then asks each member whether it has rewritten its own logs. */
public final class ErasureCalls {
    /** A member that has not confirmed by then is reported as unconfirmed. */
    private static final long CONFIRM_MS = 10_000;

    private static final long POLL_MS = 250;

    private record Poll(
            long id,
            List<NodeInfo> members,
            List<NodeRef> departed,
            Set<Uid> confirmed,
            CompletableFuture<Erasure> answer) {
        List<NodeInfo> members(boolean haveConfirmed) {
            return members.stream()
                    .filter(node -> confirmed.contains(Uid.parseHex(node.uid())) == haveConfirmed)
                    .toList();
        }
    }

    private final Host host;
    private final Links links;
    private final ClientSettings settings;
    private final ServerCalls calls;
    private final Map<Long, Poll> polls = new HashMap<>();

    public ErasureCalls(Host host, Links links, ClientSettings settings, ServerCalls calls) {
        this.host = host;
        this.links = links;
        this.settings = settings;
        this.calls = calls;
    }

    /** Lists the members first, so that one that fails during the erasure is reported as unconfirmed. */
    public CompletableFuture<Erasure> erase(Supplier<CompletableFuture<ClusterStatus>> status) {
        return status.get().thenCompose(before -> calls.call(RequestKind.FORMER_MEMBERS, "{}")
                .thenApply(body ->
                        ReplyJson.parse(body, json -> json.list("nodes", RingView.MEMBERS_MAX, NodeJson::readNode)))
                .thenCompose(former -> erase(before.nodes(), former)));
    }

    private CompletableFuture<Erasure> erase(List<NodeInfo> members, List<NodeRef> former) {
        long id = host.random();
        String argument = Json.object("erasure", Long.toHexString(id)).toString();
        List<NodeRef> departed = former.stream()
                .filter(node -> members.stream()
                        .noneMatch(member -> member.uid().equals(node.uid().toString())))
                .toList();
        return calls.call(RequestKind.ERASE_NAMES, argument).thenCompose(body -> {
            Poll poll = new Poll(id, members, departed, new HashSet<>(), new CompletableFuture<>());
            polls.put(id, poll);
            ask(poll, host.nowMs() + CONFIRM_MS);
            return poll.answer();
        });
    }

    private void ask(Poll poll, long deadlineMs) {
        if (poll.answer().isDone() || poll.members(false).isEmpty() || host.nowMs() >= deadlineMs) {
            finish(poll);
            return;
        }
        for (NodeInfo node : poll.members(false)) {
            links.send(node.ref(), Links.NODE_GROUP, RequestKind.ERASED.request(poll.id(), settings.bidder(), "{}"));
        }
        host.schedule(POLL_MS, () -> ask(poll, deadlineMs));
    }

    public void onReply(PeerId from, AuctionMessage.Reply reply) {
        Poll poll = polls.get(reply.requestId());
        if (poll != null && reply.body().equals(Long.toHexString(poll.id()))) {
            poll.confirmed().add(from.uid());
        }
    }

    public void close() {
        List.copyOf(polls.values()).forEach(this::finish);
    }

    private void finish(Poll poll) {
        polls.remove(poll.id());
        poll.answer().complete(new Erasure(poll.members(true), poll.members(false), poll.departed()));
    }
}
