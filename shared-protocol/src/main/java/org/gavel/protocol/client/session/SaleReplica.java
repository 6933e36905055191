package org.gavel.protocol.client.session;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.AuctionSnapshot;
import org.gavel.protocol.auction.AuctionState;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.LotInfoCache;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * A client's replica of a sale of many lots. It applies the same entries with the same rules as the nodes, so the
 * desktop app can show hundreds of lots without requesting each one. The first outcome that differs from the nodes'
 * reveals a divergence. For an auction of one item, it keeps no state.
 */
final class SaleReplica {
    private final String auctionId;
    private final Uid bidder;
    private final Host host;
    private final Audience audience;
    private final List<CompletableFuture<SaleInfo>> pending = new ArrayList<>();
    private final LotInfoCache lots = new LotInfoCache();
    private AuctionState state;
    private SaleInfo last;
    private long seq;
    private long timeMs;
    private long receivedAtMs;
    private boolean known;
    private boolean lost;
    private boolean notificationScheduled;

    SaleReplica(String auctionId, Uid bidder, Host host, Audience audience) {
        this.auctionId = auctionId;
        this.bidder = bidder;
        this.host = host;
        this.audience = audience;
    }

    /** Returns true if the replica has diverged and must be restored from a snapshot. */
    boolean isLost() {
        return lost;
    }

    /** Restores the replica from the JSON of an auction's snapshot. */
    void restore(long index, String json) {
        known = !Outcome.of(json)
                .text("state", "")
                .equals("pending"); // For a pending auction, the open entry will show whether it is a sale.
        lost = false;
        seq = index;
        state = null;
        if (Outcome.of(json).text("sale", null) != null) {
            try {
                AuctionSnapshot snapshot = AuctionSnapshot.fromBytes(json.getBytes(StandardCharsets.UTF_8));
                state = new AuctionState();
                state.restore(snapshot);
                onAuctionTime(snapshot.timeMs());
            } catch (MalformedException e) {
                state = null; // The node runs another version. Listeners still receive the events.
            }
        }
        changed();
    }

    /** Applies an entry, and returns false if the outcome differs from the nodes' answer. */
    boolean apply(LogEntry entry, byte[] answer, boolean opens) {
        if (entry.kind() != LogEntry.Kind.COMMAND || state == null && !opens) {
            return true;
        }
        AuctionState now = state == null ? new AuctionState() : state;
        byte[] ours = now.apply(
                        entry.timeMs(), new CommandId(entry.client(), entry.session(), entry.sequence()), entry.body())
                .toJson();
        known = true;
        if (!now.isSale()) {
            changed();
            return true;
        }
        state = now;
        seq = entry.index();
        onAuctionTime(entry.timeMs());
        lost = !Arrays.equals(ours, answer);
        changed();
        return !lost;
    }

    /** Records the auctioneer's clock, which arrives with entries and heartbeats. */
    void onAuctionTime(long groupTimeMs) {
        timeMs = Math.max(timeMs, groupTimeMs);
        receivedAtMs = host.nowMs();
    }

    CompletableFuture<SaleInfo> ask() {
        CompletableFuture<SaleInfo> answer = new CompletableFuture<>();
        pending.add(answer);
        if (known) {
            answer();
        }
        return answer;
    }

    /** Notifies listeners once per event-loop iteration, however many entries arrived. */
    void changed() {
        if (!notificationScheduled && (state != null && !audience.isEmpty() || !pending.isEmpty())) {
            notificationScheduled = true;
            host.atEndOfPass(() -> {
                notificationScheduled = false;
                answer();
                if (state != null && !audience.isEmpty()) {
                    audience.tell(info());
                }
            });
        }
    }

    private void answer() {
        List<CompletableFuture<SaleInfo>> all = List.copyOf(pending);
        pending.clear();
        if (!all.isEmpty() && state == null) {
            all.forEach(one -> one.completeExceptionally(
                    new RefusedException(auctionId + " is an auction of one item, not a sale of many lots")));
        } else {
            all.forEach(one -> one.complete(info()));
        }
    }

    private SaleInfo info() {
        long nowMs = timeMs + (state.phase().isOver() ? 0 : Math.max(0, host.nowMs() - receivedAtMs));
        if (last == null || last.seq() != seq || last.timeMs() != nowMs) {
            last = SaleInfo.of(state.snapshot(), seq, nowMs, bidder, lots);
        }
        return last;
    }

    /**
     * Infers the outcome of a command whose answer can no longer arrive. Returns null unless the command made the
     * highest bid on a lot, because any other bid may have been accepted and then outbid.
     */
    Outcome inferOutcome(CommandId command) {
        LotState winning = state == null
                ? null
                : state.snapshot().sale().lots().stream()
                        .filter(lot -> lot.leadingBid().equals(command))
                        .findFirst()
                        .orElse(null);
        return winning == null ? null : Outcome.leading(winning);
    }

    /**
     * Completes all pending requests.
     *
     * @param failure the error to report, or null if the auction is over
     */
    void end(ClientException failure) {
        if (notificationScheduled && state != null) {
            audience.tell(info()); // The listeners will be gone by the end of this iteration.
        }
        if (known) {
            answer();
        } else {
            pending.forEach(one -> one.completeExceptionally(
                    failure != null
                            ? failure
                            : new NoAnswerException(auctionId + " is over, and no node sent its lots")));
            pending.clear();
        }
    }
}
