package org.gavel.desktop.screens.sale.history;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.sale.OlderBids;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.HistoryWords;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.text.PlainText;

/**
 * Keeps one history up to date while it is on show. At most one request is in flight, and none is sent while nothing
 * changes. It is confined to the thread of its executor.
 */
final class HistoryFollower {
    /** All changes within this time share one request. */
    static final long PAUSE_MS = 250;
    /** A missing or provisional answer is asked for again after this time. */
    static final long RETRY_MS = 2_000;
    /** A history that was hidden for this long is read again, because no event announces a late attempt. */
    static final long HIDDEN_MS = 1_000;

    private final Supplier<AuctionHistories> source;
    private final HistoryQuery query;
    private final Executor ui;
    private final Runnable onAnswer;
    private HistoryPage page;
    private String trouble = "";
    private Object state;
    private boolean isStale = true;
    private boolean wantsEarlier;
    private boolean isAsking;
    private long shownMs;
    private long nextRequestMs = Long.MIN_VALUE;

    HistoryFollower(Supplier<AuctionHistories> source, HistoryQuery query, Executor ui, Runnable onAnswer) {
        this.source = source;
        this.query = query;
        this.ui = ui;
        this.onAnswer = onAnswer;
    }

    /**
     * Sends a request if one is due. A view calls it with each tick.
     *
     * @param stateNow a value that changes whenever the history may have changed
     */
    void follow(Object stateNow, long nowMs) {
        if (!stateNow.equals(state) || nowMs - shownMs >= HIDDEN_MS) {
            isStale = true;
        }
        state = stateNow;
        shownMs = nowMs;
        if (!isAsking && (isStale || wantsEarlier) && nowMs >= nextRequestMs) {
            isAsking = true;
            nextRequestMs = nowMs + PAUSE_MS;
            request().whenCompleteAsync(this::answered, ui);
        }
    }

    private CompletableFuture<HistoryPage> request() {
        if (wantsEarlier) {
            wantsEarlier = false;
            return source.get().withEarlier(page);
        }
        isStale = false;
        return page == null ? source.get().page(query) : source.get().follow(page);
    }

    private void answered(HistoryPage answer, Throwable failure) {
        isAsking = false;
        page = failure == null ? answer : page;
        trouble = failure == null
                ? ""
                : "The history could not be read: " + PlainText.line(Failures.message(failure)) + ".";
        if (failure == null
                ? answer.status() == HistoryPage.Status.PROVISIONAL || answer.status() == HistoryPage.Status.UNCONFIRMED
                : !(Failures.cause(failure) instanceof RefusedException)) {
            isStale = true;
            nextRequestMs = shownMs + RETRY_MS;
        }
        onAnswer.run();
    }

    void loadEarlier() {
        wantsEarlier = page != null;
    }

    boolean isLoading() {
        return page == null && trouble.isEmpty();
    }

    /** Returns what has been read so far, together with the bids that only this computer has. */
    HistoryPage page(OlderBids older) {
        return page == null ? older.alone(query) : older.addTo(page);
    }

    /** Says why the history is incomplete, or returns an empty string. */
    String gaps(OlderBids older) {
        return (trouble + " " + String.join(" ", HistoryWords.gaps(page(older)))).strip();
    }
}
