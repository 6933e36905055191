package org.gavel.desktop.screens.auctions;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.protocol.client.Quote;

/**
 * Keeps the user's own maximum and the buy-now price of the auction in the bid form. No event carries a maximum, so it
 * comes from the client's quote, which costs no message.
 */
final class OwnQuote {
    /** Another program of the same bidder can change the maximum without an event. */
    private static final long PERIOD_MS = 500;

    private final Function<String, CompletableFuture<Quote>> ask;
    private final Executor ui;
    private String auctionId = "";
    private Quote quote = Quote.UNKNOWN;
    private CompletableFuture<Quote> asking;
    private long askedAtSeq;
    private long dueMs;

    OwnQuote(Function<String, CompletableFuture<Quote>> ask, Executor ui) {
        this.ask = ask;
        this.ui = ui;
    }

    /**
     * Returns what is known, and asks again if it may be out of date.
     *
     * @param seq the number of the auction's newest event, or 0 while the app does not follow the auction
     */
    BidStanding.Options options(AuctionRow row, long seq, long nowMs) {
        if (!row.auctionId().equals(auctionId)) {
            auctionId = row.auctionId();
            quote = Quote.UNKNOWN;
            reload();
        }
        if (row.isOver() || row.terms().sale()) {
            return BidStanding.Options.NONE;
        }
        if (seq > 0 && asking == null && (seq != askedAtSeq || nowMs >= dueMs)) {
            askedAtSeq = seq;
            dueMs = nowMs + PERIOD_MS;
            request();
        }
        return new BidStanding.Options(true, row.iLead() ? quote.maximumCents() : null, quote.buyNowCents());
    }

    /** Drops the answer that is in flight, and asks again at the next call. */
    void reload() {
        asking = null;
        dueMs = 0;
    }

    private void request() {
        CompletableFuture<Quote> request = ask.apply(auctionId);
        asking = request;
        request.whenCompleteAsync(
                (answer, failure) -> {
                    if (asking == request) {
                        asking = null;
                        quote = failure == null ? answer : quote;
                    }
                },
                ui);
    }
}
