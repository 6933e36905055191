package org.gavel.node.client;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.client.AuctionHistories;

/** Reads histories through a client's calls. */
record CalledHistories(Caller client) implements AuctionHistories {
    @Override
    public CompletableFuture<HistoryPage> page(HistoryQuery query) {
        return client.call(new HouseCall.ReadHistory(query));
    }

    @Override
    public CompletableFuture<RemovalPreview> previewRemoval(String saleId, int paddle) {
        return client.call(new HouseCall.PreviewRemoval(saleId, paddle));
    }

    @Override
    public CompletableFuture<RemovalPreview> previewUndo(String saleId, String lot, int paddle) {
        return client.call(new HouseCall.PreviewUndo(saleId, lot, paddle));
    }

    @Override
    public CompletableFuture<Void> reportLate(LateBid bid) {
        return client.call(new HouseCall.ReportLate(bid));
    }
}
