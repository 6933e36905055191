package org.gavel.protocol.client.session;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.LotInfoCache;
import org.gavel.protocol.client.view.SingleSale;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;

/** Answers requests for a sale or a quote from the session's replica, and tells the listeners when it has changed. */
final class ReplicaViews {
    /** A sale ends about one lot per round trip, so this long without an entry means that it is interrupted. */
    private static final long CLOSING_STALL_MS = 3_000;

    private final String auctionId;
    private final Uid bidder;
    private final Host host;
    private final Audience audience;
    private final LogReplica replica;
    private final AuctionState state;
    private final List<CompletableFuture<SaleInfo>> salesAsked = new ArrayList<>();
    private final List<Closing> closings = new ArrayList<>();
    private final List<CompletableFuture<Quote>> quotesAsked = new ArrayList<>();
    private final LotInfoCache lots = new LotInfoCache();
    /** The sale as of the replica's last change, or null. Until the next change, only its clock moves. */
    private SaleInfo last;

    private long timeMs;
    private long receivedAtMs;
    private boolean hasSnapshot;
    private boolean notificationScheduled;

    ReplicaViews(String auctionId, Uid bidder, Host host, Audience audience, LogReplica replica) {
        this.auctionId = auctionId;
        this.bidder = bidder;
        this.host = host;
        this.audience = audience;
        this.replica = replica;
        state = replica.state();
    }

    void onRestored() {
        hasSnapshot = true;
        onApplied();
    }

    void onApplied() {
        last = null;
        onAuctionTime(state.timeMs());
        answerQuotes();
        answerClosings();
        changed();
    }

    /** Shows the end of a single auction from its stored result, which is all that remains of it. */
    void onResult(ReportedOutcome result) {
        if (!state.isSale() && audience.wantsSale(false)) {
            notificationScheduled = false;
            audience.tell(SingleSale.ended(auctionId, state, result, timeMs, bidder), false);
        }
    }

    /** Records the auctioneer's clock, which arrives with entries and heartbeats. */
    void onAuctionTime(long groupTimeMs) {
        timeMs = Math.max(timeMs, groupTimeMs);
        receivedAtMs = host.nowMs();
    }

    /** Returns the sale, at once or as soon as the auction has opened. */
    CompletableFuture<SaleInfo> sale() {
        CompletableFuture<SaleInfo> answer = new CompletableFuture<>();
        salesAsked.add(answer);
        answerSales();
        return answer;
    }

    /** Returns a quote, at once or when the auction's state first arrives. */
    CompletableFuture<Quote> quote() {
        CompletableFuture<Quote> answer = new CompletableFuture<>();
        quotesAsked.add(answer);
        answerQuotes();
        return answer;
    }

    /** A wait for the lots that the entry with this number has closed. */
    private record Closing(long seq, CompletableFuture<Void> done) {}

    /** Completes once the lots that an entry has closed are sold or passed, or once the sale makes no progress. */
    CompletableFuture<Void> whenClosed(long seq) {
        Closing closing = new Closing(seq, new CompletableFuture<>());
        closings.add(closing);
        answerClosings();
        giveUpIfStalled(closing);
        return closing.done;
    }

    private void giveUpIfStalled(Closing closing) {
        if (closing.done.isDone()) {
            return;
        }
        long seq = replica.commandIndex();
        Host.Cancellable check = host.schedule(CLOSING_STALL_MS, () -> {
            if (replica.commandIndex() == seq) {
                closings.remove(closing);
                closing.done.complete(null);
            }
            giveUpIfStalled(closing);
        });
        closing.done.thenRun(check::cancel);
    }

    private void answerClosings() {
        if (!closings.isEmpty() && (state.phase().isOver() || state.dueAtMs() > state.timeMs())) {
            List<Closing> closed = closings.stream()
                    .filter(one -> one.seq <= replica.commandIndex())
                    .toList();
            closings.removeAll(closed);
            // The state is read only after the entries of this iteration have been applied.
            host.atEndOfPass(() -> closed.forEach(one -> one.done.complete(null)));
        }
    }

    /** Notifies listeners once per event-loop iteration, however many entries arrived. */
    void changed() {
        if (!notificationScheduled && (hasListeners() || !salesAsked.isEmpty())) {
            notificationScheduled = true;
            host.atEndOfPass(() -> {
                notificationScheduled = false;
                answerSales();
                tellListeners();
            });
        }
    }

    private boolean hasListeners() {
        return state.terms() != null && audience.wantsSale(state.isSale());
    }

    private void tellListeners() {
        if (hasListeners()) {
            audience.tell(info(), state.isSale());
        }
    }

    /** Returns false while the auction is pending, because only its opening shows whether it is a sale. */
    private boolean isKindKnown() {
        return hasSnapshot && (state.terms() != null || !replica.isCurrent());
    }

    private void answerSales() {
        if (!isKindKnown()) {
            return;
        }
        for (CompletableFuture<SaleInfo> asked : drain(salesAsked)) {
            if (state.isSale()) {
                asked.complete(info());
            } else {
                asked.completeExceptionally(
                        new RefusedException(auctionId + " is an auction of one item, not a sale of many lots"));
            }
        }
    }

    private void answerQuotes() {
        if (hasSnapshot && !quotesAsked.isEmpty()) {
            Quote quote = presentQuote();
            drain(quotesAsked).forEach(asked -> asked.complete(quote));
        }
    }

    /** A sale quotes the prices of its current lot. Its lots themselves show maxima and buy-now prices. */
    private Quote presentQuote() {
        if (!replica.isCurrent() || state.terms() == null) {
            return Quote.UNKNOWN;
        }
        SaleInfo sale = info();
        Quote quote = sale.quote(sale.inFront());
        return state.isSale() ? new Quote(quote.priceCents(), quote.minimumCents(), quote.leads(), null, null) : quote;
    }

    private SaleInfo info() {
        long seq = replica.commandIndex();
        long nowMs = timeMs + (state.phase().isOver() ? 0 : Math.max(0, host.nowMs() - receivedAtMs));
        if (!state.isSale()) {
            return SingleSale.of(state, seq, nowMs, bidder);
        }
        if (last == null) {
            last = SaleInfo.of(state.snapshot(), seq, nowMs, bidder, host.operators(), lots);
        }
        return last.at(state.lotTimeMs(nowMs));
    }

    /**
     * Infers the outcome of a command whose answer can no longer arrive. Returns null unless the command made the
     * highest bid on a lot, because any other bid may have been accepted and then outbid.
     */
    ReportedOutcome inferOutcome(CommandId command) {
        if (!state.isSale()) {
            return null;
        }
        return state.snapshot().sale().lots().stream()
                .filter(lot -> lot.leadingBid().equals(command))
                .findFirst()
                .map(ReportedOutcome::leading)
                .orElse(null);
    }

    /**
     * Completes all pending requests.
     *
     * @param failure the error to report, or null if the auction is over
     */
    void end(ClientException failure) {
        drain(closings).forEach(closing -> closing.done.complete(null));
        for (CompletableFuture<Quote> asked : drain(quotesAsked)) {
            if (failure == null) {
                asked.complete(Quote.UNKNOWN);
            } else {
                asked.completeExceptionally(failure);
            }
        }
        if (notificationScheduled) {
            tellListeners(); // The listeners will be gone by the end of this iteration.
        }
        answerSales();
        drain(salesAsked)
                .forEach(asked -> asked.completeExceptionally(
                        failure != null
                                ? failure
                                : new NoAnswerException(auctionId + " is over, and no node sent its lots")));
    }

    private static <T> List<T> drain(List<T> asked) {
        List<T> all = List.copyOf(asked);
        asked.clear();
        return all;
    }
}
