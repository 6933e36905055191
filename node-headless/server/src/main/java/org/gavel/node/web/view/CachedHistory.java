package org.gavel.node.web.view;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.AuctionHistories;

/** Keeps the answer to one query until it is outdated. All readers share one question at a time. */
final class CachedHistory {
    private final AuctionHistories histories;
    private final HistoryQuery query;
    private final Predicate<HistoryLine> isKept;
    private HistoryPage known;
    private boolean isOutdated = true;
    private long askedAtMs;
    private CompletableFuture<HistoryPage> answer = CompletableFuture.completedFuture(null);
    /** The answer for those who need a newer one than that in flight, or null. */
    private CompletableFuture<HistoryPage> next;

    CachedHistory(AuctionHistories histories, HistoryQuery query, Predicate<HistoryLine> isKept) {
        this.histories = histories;
        this.query = query;
        this.isKept = isKept;
    }

    void outdate() {
        isOutdated = true;
    }

    /** Returns the lines, or {@link #lastKnown} if the cluster does not provide them. */
    CompletableFuture<HistoryPage> read(long nowMs, long ageMsMax) {
        if (!isOutdated && nowMs - askedAtMs <= ageMsMax) {
            return answer;
        }
        if (answer.isDone()) {
            return ask(nowMs);
        }
        if (next == null) {
            next = answer.thenCompose(earlier -> {
                next = null;
                return ask(nowMs);
            });
        }
        return next;
    }

    /** Returns what was read last, as a provisional page. */
    HistoryPage lastKnown() {
        return known == null
                ? new HistoryPage(
                        query, List.of(), false, 0, 0, 0, 0, HistoryPage.Status.PROVISIONAL, OptionalLong.empty())
                : kept(known, HistoryPage.Status.PROVISIONAL);
    }

    private CompletableFuture<HistoryPage> ask(long nowMs) {
        isOutdated = false;
        askedAtMs = nowMs;
        answer = (known == null ? histories.all(query) : histories.follow(known)).handle((page, failure) -> {
            isOutdated |= failure != null || page.status() == HistoryPage.Status.PROVISIONAL;
            if (failure != null) {
                return lastKnown();
            }
            known = kept(page, page.status());
            return known;
        });
        return answer;
    }

    private HistoryPage kept(HistoryPage page, HistoryPage.Status status) {
        return new HistoryPage(
                query,
                page.lines().stream().filter(isKept).toList(),
                false,
                page.seq(),
                page.revision(),
                page.dropped(),
                page.unrecorded(),
                status,
                page.restedSinceMs());
    }
}
