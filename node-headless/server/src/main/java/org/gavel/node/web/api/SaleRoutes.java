package org.gavel.node.web.api;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.web.http.Body;
import org.gavel.node.web.http.Call;
import org.gavel.node.web.http.Problem;
import org.gavel.node.web.http.Reply;
import org.gavel.node.web.view.LotHistory;
import org.gavel.node.web.view.LotView;
import org.gavel.node.web.view.SaleView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Digits;
import org.gavel.protocol.wire.Json;

/** Answers what all guests may read about sales. */
final class SaleRoutes {
    /** An unchanged sale is encoded again after this time, so that its {@code timeMs} stays accurate. */
    private static final long REUSE_MS = 200;

    private final WebModel model;
    private final Cluster cluster;
    private final Credentials credentials;
    private Encoded last;

    /** Holds a sale's response, which is large and which a whole room may request at once. */
    private record Encoded(SaleView sale, long timeMs, Body body) {}

    SaleRoutes(WebModel model, Cluster cluster, Credentials credentials) {
        this.model = model;
        this.cluster = cluster;
        this.credentials = credentials;
    }

    CompletableFuture<Reply> list(Call call) {
        return credentials.visitor(call).thenApply(visitor -> {
            cluster.requireKnown();
            List<String> awaitedIds = model.awaitedSales();
            JsonObject json =
                    Json.object("sales", Json.array(model.sales(), sale -> Responses.sale(sale, model.timeMs(sale))));
            Responses.addAwaited(json, awaitedIds);
            return Reply.json(200, json);
        });
    }

    CompletableFuture<Reply> sale(Call call) {
        return admittedSale(call).thenApply(sale -> Reply.json(200, encode(sale)));
    }

    /** Encodes one sale at a time, which leaves a core to the node itself. */
    private synchronized Body encode(SaleView sale) {
        long timeMs = model.timeMs(sale);
        if (last == null || last.sale() != sale || timeMs - last.timeMs() > REUSE_MS) {
            last = new Encoded(sale, timeMs, Body.json(Responses.saleWithLots(sale, timeMs)));
        }
        return last.body();
    }

    CompletableFuture<Reply> lot(Call call) {
        return admittedLot(call).thenApply(lot -> Reply.json(200, Responses.lot(lot, true, true)));
    }

    CompletableFuture<Reply> bids(Call call) {
        return admittedLot(call).thenCompose(lot -> historyOf(call, Uid.NOBODY)
                .thenApply(history -> Reply.json(200, HistoryResponses.bids(lot, history))));
    }

    CompletableFuture<Reply> history(Call call) {
        return credentials.guestOrVisitor(call).thenCompose(guest -> {
            int limit = limit(call);
            return admittedLot(call).thenCompose(lot -> historyOf(call, guest == null ? Uid.NOBODY : guest.uid())
                    .thenApply(history -> Reply.json(200, HistoryResponses.history(lot, history, limit))));
        });
    }

    private static int limit(Call call) {
        String limit = call.query("limit");
        if (limit != null && !Digits.toAscii(limit).matches("[1-9]\\d{0,3}")) {
            throw Problem.badRequest("The limit must be a number from 1 to 9999.");
        }
        return limit == null ? HistoryResponses.USUAL_LINES : Integer.parseInt(Digits.toAscii(limit));
    }

    private CompletableFuture<LotHistory> historyOf(Call call, Uid reader) {
        return cluster.await(call, model.history(call.param("saleId"), call.param("lot"), reader));
    }

    private CompletableFuture<LotView> admittedLot(Call call) {
        return admittedSale(call).thenApply(sale -> sale.lots()
                .find(call.param("lot"))
                .orElseThrow(() -> new Problem(404, "no-such-lot", "This sale has no such lot. Check the number.")));
    }

    private CompletableFuture<SaleView> admittedSale(Call call) {
        return credentials.visitor(call).thenCompose(visitor -> cluster.sale(call));
    }
}
