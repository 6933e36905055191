package org.gavel.protocol.client.relay;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;

/**
 * Submits guests' bids to one auction and finds their answers. The replica holds only committed entries, so a key that
 * it knows is answered without asking anybody.
 */
public final class RelayBids {
    /** The pause before a bid is submitted again because the auctioneer has not yet heard of its guest's check-in. */
    static final long LAG_PAUSE_MS = 100;
    /** How often a bid is submitted for that reason. */
    static final int LAG_ATTEMPTS = 30;

    /** This covers ten blocked guests who each try a hundred lots. Further attempts are not recorded. */
    private static final int BLOCKED_ATTEMPTS_MAX = 1_000;

    private record Attempt(Uid guest, String lot) {}

    /** An answer that overtook the entries before it. */
    private record Early(long seq, Runnable handle) {}

    private final Host host;
    private final String auctionId;
    private final RelayedLots replica;
    private final Function<byte[], CompletableFuture<BidResult>> session;
    /** A phone repeats its request while the auction has no auctioneer; those repeats share one command. */
    private final Map<RelayedBid, CompletableFuture<RelayAnswer>> inFlight = new HashMap<>();

    private final List<Early> early = new ArrayList<>();
    private final Set<Attempt> blockedAttempts = new HashSet<>();
    private boolean ended;

    public RelayBids(
            Host host, String auctionId, RelayedLots replica, Function<byte[], CompletableFuture<BidResult>> session) {
        this.host = host;
        this.auctionId = auctionId;
        this.replica = replica;
        this.session = session;
    }

    public CompletableFuture<RelayAnswer> bid(RelayedBid bid) {
        if (inFlight.containsKey(bid)) {
            return inFlight.get(bid).thenApply(RelayAnswer::asRepeat);
        }
        Optional<RelayAnswer> known = remembered(bid, true);
        if (known.isPresent()) {
            return CompletableFuture.completedFuture(known.get());
        }
        CompletableFuture<RelayAnswer> answer = new CompletableFuture<>();
        inFlight.put(bid, answer);
        submit(bid, LAG_ATTEMPTS);
        return answer.copy();
    }

    /**
     * Submits only a guest's first attempt on a lot, so that a blocked guest cannot displace the refusals of others.
     */
    public CompletableFuture<Void> reportBlocked(RelayedBid bid) {
        boolean isDue = !ended
                && !replica.isOver()
                && blockedAttempts.size() < BLOCKED_ATTEMPTS_MAX
                && blockedAttempts.add(new Attempt(bid.guest(), bid.lot()));
        return isDue
                ? session.apply(bid.refusal(ReasonCode.GUEST_BLOCKED)).thenAccept(result -> {})
                : CompletableFuture.completedFuture(null);
    }

    public boolean isRepeat(RelayedBid bid) {
        return inFlight.containsKey(bid) || replica.answerTo(bid).isPresent();
    }

    private void submit(RelayedBid bid, int attempts) {
        if (ended || replica.isOver()) {
            withoutOutcome(bid, null);
            return;
        }
        session.apply(bid.toBytes()).whenComplete((result, failure) -> {
            if (failure != null || result.seq() == 0) {
                withoutOutcome(bid, failure);
            } else {
                early.add(new Early(result.seq(), () -> onOutcome(bid, result, attempts)));
                onProgress();
            }
        });
    }

    /** Handles the answers whose entries the replica has reached. */
    public void onProgress() {
        if (!early.isEmpty()) {
            List<Early> due = early.stream()
                    .filter(one -> ended || one.seq() <= replica.seq())
                    .toList();
            early.removeAll(due);
            due.forEach(one -> one.handle().run());
        }
    }

    public void onEnd() {
        ended = true;
        onProgress();
    }

    private void onOutcome(RelayedBid bid, BidResult result, int attempts) {
        ReportedOutcome outcome = result.outcome();
        if (outcome.kind() != EntryKind.RELAY) {
            answer(
                    bid,
                    new RelayAnswer(
                            result.seq(),
                            result.priceCents(),
                            result.minimumCents(),
                            result.accepted() ? null : result.reason(),
                            result.accepted() ? null : result.reasonCode(),
                            false));
        } else if (outcome.hasReason(ReasonCode.UNKNOWN_GUEST) && attempts > 1) {
            host.schedule(LAG_PAUSE_MS, () -> submit(bid, attempts - 1));
        } else if (outcome.isRejected()) {
            answer(bid, new RelayAnswer(0, 0, 0, result.reason(), result.reasonCode(), false));
        } else {
            remembered(bid, true).ifPresentOrElse(first -> answer(bid, first), () -> withoutOutcome(bid, null));
        }
    }

    /** A snapshot may show what became of a command whose own outcome was lost. */
    private void withoutOutcome(RelayedBid bid, Throwable failure) {
        Optional<RelayAnswer> known = remembered(bid, false);
        if (known.isPresent() || replica.isOver()) {
            answer(bid, known.orElseGet(() -> RelayAnswer.unjudged(ReasonCode.AUCTION_OVER.with(auctionId))));
        } else {
            inFlight.remove(bid)
                    .completeExceptionally(
                            failure != null
                                    ? failure
                                    : new NoAnswerException("no answer from the auction; repeat the bid"));
        }
    }

    private Optional<RelayAnswer> remembered(RelayedBid bid, boolean repeated) {
        return replica.answerTo(bid)
                .map(first -> first.isFor(bid)
                        ? RelayAnswer.of(first, repeated)
                        : RelayAnswer.unjudged(ReasonCode.KEY_REUSED.with()));
    }

    private void answer(RelayedBid bid, RelayAnswer answer) {
        inFlight.remove(bid).complete(answer);
    }
}
