package org.gavel.protocol.client.requests;

import com.google.gson.Gson;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.requests.BackupStep.Action;
import org.gavel.protocol.client.requests.BackupStep.Frozen;
import org.gavel.protocol.client.requests.BackupStep.Outline;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.RequestKind;

/**
 * Reads a consistent snapshot of an event while it keeps running (rules.md).
 *
 * <p>The sales are frozen before the ring, which therefore has every guest and paddle that they name. The ledger in
 * turn names their purchases, so an attempt counts only if the ledger has not grown since before the sales were frozen.
 *
 * <p>Each leader first commits a no-op entry, which a deposed leader cannot.
 */
public final class BackupCalls {
    /** No attempt begins after this time, which allows for two failovers. */
    private static final long PATIENCE_MS = 20_000;

    /** A node that has not replied by then has probably failed. */
    public static final long REPLY_WAIT_MS = 5_000;

    private static final long RETRY_PAUSE_MS = 200;
    private static final Gson GSON = new Gson();

    /** A frozen state, and the node that keeps it. */
    private record Copy(NodeRef node, long group, Frozen frozen) {}

    private final Host host;
    private final DirectCalls direct;
    private final Supplier<CompletableFuture<ClusterStatus>> status;

    public BackupCalls(Host host, DirectCalls direct, Supplier<CompletableFuture<ClusterStatus>> status) {
        this.host = host;
        this.direct = direct;
        this.status = status;
    }

    public CompletableFuture<EventSnapshot> read() {
        return readUntil(host.nowMs() + PATIENCE_MS);
    }

    private CompletableFuture<EventSnapshot> readUntil(long deadlineMs) {
        return status.get().thenCompose(this::attempt).exceptionallyCompose(failure -> {
            if (!(failure.getCause() instanceof NoAnswerException) || host.nowMs() >= deadlineMs) {
                return CompletableFuture.failedFuture(failure);
            }
            CompletableFuture<Void> pause = new CompletableFuture<>();
            host.schedule(RETRY_PAUSE_MS, () -> pause.complete(null));
            return pause.thenCompose(nothing -> readUntil(deadlineMs));
        });
    }

    private CompletableFuture<EventSnapshot> attempt(ClusterStatus cluster) {
        NodeRef manager = member(cluster, cluster.quorums().writable() ? cluster.inm() : null);
        return ask(manager, new BackupStep(Action.OUTLINE, Links.RING_GROUP, 0, 0))
                .thenApply(body -> ReplyJson.read(body, Outline.class))
                .thenCompose(outline -> freezeAuctions(cluster, outline)
                        .thenCompose(
                                auctions -> freeze(manager, Links.RING_GROUP).thenCompose(ring -> {
                                    if (!outline.equals(ring.frozen().outline())) {
                                        throw new NoAnswerException("the bills or the list of sales keep changing");
                                    }
                                    return download(ring, auctions);
                                })));
    }

    private CompletableFuture<List<Copy>> freezeAuctions(ClusterStatus cluster, Outline outline) {
        List<Long> groups = outline.unfinishedGroups();
        List<NodeRef> auctioneers =
                groups.stream().map(group -> auctioneer(cluster, group)).toList();
        List<CompletableFuture<Copy>> copies = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            copies.add(freeze(auctioneers.get(i), groups.get(i)));
        }
        return CompletableFuture.allOf(copies.toArray(CompletableFuture<?>[]::new))
                .thenApply(
                        nothing -> copies.stream().map(CompletableFuture::join).toList());
    }

    private static NodeRef auctioneer(ClusterStatus cluster, long group) {
        return member(
                cluster,
                cluster.auctions().stream()
                        .filter(auction -> auction.group() == group && auction.status() != AuctionStatus.PAUSED)
                        .findFirst()
                        .map(one -> one.nodes().active())
                        .orElse(null));
    }

    private static NodeRef member(ClusterStatus cluster, String uid) {
        return cluster.nodes().stream()
                .filter(node -> node.uid().equals(uid) && !node.isMissing())
                .findFirst()
                .map(NodeInfo::ref)
                .orElseThrow(() -> new NoAnswerException("the event or one of its sales is paused"));
    }

    private CompletableFuture<Copy> freeze(NodeRef leader, long group) {
        return ask(leader, new BackupStep(Action.FREEZE, group, 0, 0))
                .thenApply(body -> new Copy(leader, group, ReplyJson.read(body, Frozen.class)));
    }

    /** Only one piece is in flight at a time, so that bids are not delayed and no send window overflows. */
    private CompletableFuture<EventSnapshot> download(Copy ring, List<Copy> auctions) {
        List<EventSnapshot.Auction> read = new ArrayList<>();
        CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
        for (Copy copy : auctions) {
            last = last.thenCompose(nothing -> download(copy, new ByteArrayOutputStream()))
                    .thenAccept(state -> read.add(new EventSnapshot.Auction(
                            copy.group(), copy.frozen().index(), copy.frozen().timeMs(), state)));
        }
        return last.thenCompose(nothing -> download(ring, new ByteArrayOutputStream()))
                .thenApply(state -> new EventSnapshot(state, read));
    }

    private CompletableFuture<byte[]> download(Copy copy, ByteArrayOutputStream bytes) {
        if (bytes.size() >= copy.frozen().bytes()) {
            return CompletableFuture.completedFuture(bytes.toByteArray());
        }
        return ask(
                        copy.node(),
                        new BackupStep(Action.PIECE, copy.group(), copy.frozen().copy(), bytes.size()))
                .thenCompose(piece -> {
                    bytes.writeBytes(Base64.getDecoder().decode(piece));
                    return download(copy, bytes);
                });
    }

    private CompletableFuture<String> ask(NodeRef node, BackupStep step) {
        return direct.ask(node, RequestKind.BACKUP, GSON.toJson(step), REPLY_WAIT_MS);
    }
}
