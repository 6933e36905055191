package org.gavel.node.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.client.RefusedException;

/**
 * Passes questions about histories to the client's own thread.
 *
 * @param client null for an {@link AuctionHouse} that has no histories, which refuses all questions
 */
record ConfinedHistories(ConfinedClient client) implements AuctionHistories {

    @Override
    public CompletableFuture<HistoryPage> page(HistoryQuery query) {
        return call(histories -> histories.page(query));
    }

    @Override
    public CompletableFuture<RemovalPreview> previewRemoval(String saleId, int paddle) {
        return call(histories -> histories.previewRemoval(saleId, paddle));
    }

    @Override
    public CompletableFuture<RemovalPreview> previewUndo(String saleId, String lot, int paddle) {
        return call(histories -> histories.previewUndo(saleId, lot, paddle));
    }

    @Override
    public CompletableFuture<Void> reportLate(LateBid bid) {
        return call(histories -> histories.reportLate(bid));
    }

    private <T> CompletableFuture<T> call(Function<AuctionHistories, CompletableFuture<T>> question) {
        return client == null
                ? CompletableFuture.failedFuture(new RefusedException("this client cannot read histories"))
                : client.call(confined -> question.apply(confined.histories()));
    }
}
