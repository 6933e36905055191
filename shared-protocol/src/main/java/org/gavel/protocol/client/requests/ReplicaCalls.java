package org.gavel.protocol.client.requests;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.protocol.auction.AuctionSnapshot;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.LotInfoCache;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/** Reads a sale that has no quorum from the replicas that still run. The result may lack the latest entries. */
public final class ReplicaCalls {
    /** The replicas that have not answered by then are left out. */
    private static final long WAIT_MS = 3_000;

    private static final class Poll {
        private final Set<PeerId> awaited = new HashSet<>();
        private final CompletableFuture<Optional<SaleInfo>> answer = new CompletableFuture<>();
        private ReplicaState best = ReplicaState.NONE;
    }

    private final Host host;
    private final Links links;
    private final Uid bidder;
    private final Supplier<CompletableFuture<ClusterStatus>> status;
    private final Map<Long, Poll> polls = new HashMap<>();

    public ReplicaCalls(Host host, Links links, Uid bidder, Supplier<CompletableFuture<ClusterStatus>> status) {
        this.host = host;
        this.links = links;
        this.bidder = bidder;
        this.status = status;
    }

    /** Returns the most advanced replica's state, or nothing if none has an entry after {@code knownIndex}. */
    CompletableFuture<Optional<SaleInfo>> read(AuctionInfo sale, long knownIndex) {
        long id = host.random();
        Poll poll = new Poll();
        polls.put(id, poll);
        Host.Cancellable timeout = host.schedule(WAIT_MS, () -> finish(id));
        String question = new ReplicaState.Question(sale.group(), knownIndex).encode();
        status.get().whenComplete((cluster, failure) -> {
            // The directory may be out of date, so the nodes that it does not list for this sale are asked too.
            for (NodeInfo node : failure == null ? cluster.nodes() : List.<NodeInfo>of()) {
                if (!node.isMissing() && polls.containsKey(id)) {
                    poll.awaited.add(node.ref().peer());
                    links.send(node.ref(), Links.NODE_GROUP, new Message.Request(id, bidder, "replica", question));
                }
            }
            if (poll.awaited.isEmpty()) {
                finish(id);
            }
        });
        return poll.answer.whenComplete((result, failure) -> timeout.cancel());
    }

    public void onReply(PeerId from, Message.Reply reply) {
        Poll poll = polls.get(reply.requestId());
        if (poll == null || !poll.awaited.remove(from)) {
            return;
        }
        ReplicaState state = stateIn(reply);
        if (state.index() > poll.best.index()) {
            poll.best = state;
        }
        if (poll.awaited.isEmpty()) {
            finish(reply.requestId());
        }
    }

    private static ReplicaState stateIn(Message.Reply reply) {
        try {
            return ReplicaState.parse(reply.body());
        } catch (IllegalArgumentException e) {
            return ReplicaState.NONE; // The node refused, and the caller warns that purchases may be missing.
        }
    }

    public void close() {
        List.copyOf(polls.keySet()).forEach(this::finish);
    }

    private void finish(long id) {
        Poll poll = polls.remove(id);
        if (poll != null) {
            poll.answer.complete(saleIn(poll.best));
        }
    }

    private Optional<SaleInfo> saleIn(ReplicaState state) {
        try {
            return Optional.of(AuctionSnapshot.fromBytes(state.snapshot().getBytes(StandardCharsets.UTF_8)))
                    .filter(snapshot -> snapshot.sale() != null)
                    .map(snapshot ->
                            SaleInfo.of(snapshot, state.index(), snapshot.timeMs(), bidder, new LotInfoCache()));
        } catch (MalformedException e) {
            return Optional.empty(); // No replica sent a snapshot.
        }
    }
}
