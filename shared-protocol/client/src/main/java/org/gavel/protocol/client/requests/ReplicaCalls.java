package org.gavel.protocol.client.requests;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.LotInfoCache;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.wire.MalformedException;

/** Reads a sale that has no quorum from the replicas that still run. The result may lack the latest entries. */
public final class ReplicaCalls {
    /** The replicas that have not answered by then are left out. */
    private static final long WAIT_MS = 3_000;

    private final Host host;
    private final NodePolls polls;
    private final Uid bidder;
    private final Supplier<CompletableFuture<ClusterStatus>> status;
    /** The request for the status that all waiting sales share, or null. */
    private CompletableFuture<ClusterStatus> shared;

    public ReplicaCalls(Host host, NodePolls polls, Uid bidder, Supplier<CompletableFuture<ClusterStatus>> status) {
        this.host = host;
        this.polls = polls;
        this.bidder = bidder;
        this.status = status;
    }

    /** Returns the most advanced replica's state, or nothing if none has an entry after {@code knownIndex}. */
    CompletableFuture<Optional<SaleInfo>> read(AuctionInfo sale, long knownIndex) {
        String question = new ReplicaState.Question(sale.group(), knownIndex).encode();
        if (shared == null || shared.isDone()) {
            shared = status.get();
        }
        CompletableFuture<ClusterStatus> cluster = shared.copy();
        long deadlineMs = host.nowMs() + WAIT_MS;
        host.schedule(WAIT_MS, () -> cluster.cancel(false));
        // The directory may be out of date, so the nodes that it does not list for this sale are asked too.
        return cluster.thenCompose(nodes ->
                        polls.ask(nodes, RequestKind.REPLICA, question, Math.max(0, deadlineMs - host.nowMs())))
                .handle((replies, failure) -> failure == null ? saleIn(best(replies)) : Optional.empty());
    }

    private static ReplicaState best(NodePolls.Replies replies) {
        return replies.bodies().values().stream()
                .map(ReplicaCalls::stateIn)
                .max(Comparator.comparingLong(ReplicaState::index))
                .orElse(ReplicaState.NONE);
    }

    private static ReplicaState stateIn(String body) {
        try {
            return ReplicaState.parse(body);
        } catch (IllegalArgumentException e) {
            return ReplicaState.NONE; // The node refused, and the caller warns that purchases may be missing.
        }
    }

    private Optional<SaleInfo> saleIn(ReplicaState state) {
        try {
            return Optional.of(AuctionSnapshot.fromBytes(state.snapshot().getBytes(StandardCharsets.UTF_8)))
                    .filter(snapshot -> snapshot.sale() != null)
                    .map(snapshot -> SaleInfo.of(
                            snapshot, state.index(), snapshot.timeMs(), bidder, host.operators(), new LotInfoCache()));
        } catch (MalformedException e) {
            return Optional.empty(); // No replica sent a snapshot.
        }
    }
}
