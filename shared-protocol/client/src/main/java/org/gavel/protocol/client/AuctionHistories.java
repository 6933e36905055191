package org.gavel.protocol.client;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.history.LateBid;

/** Reads the history of any auction, during and after it, without joining it. */
public interface AuctionHistories {

    /** Returns the newest lines that match. A lot without lines, or an unknown one, gives an empty page. */
    CompletableFuture<HistoryPage> page(HistoryQuery query);

    /** Says what {@code SaleWord.removeBids} would do. Only the staff may ask. */
    CompletableFuture<RemovalPreview> previewRemoval(String saleId, int paddle);

    /**
     * Says what {@code SaleWord.undoOf} would do on a lot with bids. There is no change if it would be refused. Only
     * the staff may ask.
     */
    CompletableFuture<RemovalPreview> previewUndo(String saleId, String lot, int paddle);

    /** Adds an attempt that was refused because the whole auction had ended. Repeating it adds nothing. */
    CompletableFuture<Void> reportLate(LateBid bid);

    /** Returns all lines that match, whatever the query's limit. */
    default CompletableFuture<HistoryPage> all(HistoryQuery query) {
        return page(query.limitedTo(HistoryQuery.LIMIT_MAX)).thenCompose(this::complete);
    }

    private CompletableFuture<HistoryPage> complete(HistoryPage known) {
        return known.hasEarlier()
                ? withEarlier(known).thenCompose(this::complete)
                : CompletableFuture.completedFuture(known);
    }

    /**
     * Returns a page with the one before it. If its own lines have changed meanwhile, it returns the newest page
     * instead.
     */
    default CompletableFuture<HistoryPage> withEarlier(HistoryPage known) {
        if (!known.hasEarlier()) {
            return CompletableFuture.completedFuture(known);
        }
        HistoryQuery query = known.query();
        return page(query.before(known.lines().get(0).seq()))
                .thenCompose(earlier -> earlier.revision() == known.revision()
                        ? CompletableFuture.completedFuture(earlier.followedBy(known, query))
                        : page(query));
    }

    /** Brings a page up to date. Usually, only the new lines travel. */
    default CompletableFuture<HistoryPage> follow(HistoryPage known) {
        HistoryQuery query = known.query();
        return all(query.after(Math.max(query.afterSeq(), known.seq()))).thenCompose(later -> {
            if (later.revision() == known.revision() && later.seq() >= known.seq()) {
                return CompletableFuture.completedFuture(known.followedBy(later, query));
            }
            int lines = known.lines().size() + later.lines().size();
            return known.hasEarlier() ? page(query.limitedTo(Math.max(lines, query.limit()))) : all(query);
        });
    }
}
