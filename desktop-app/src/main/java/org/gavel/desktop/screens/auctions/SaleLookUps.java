package org.gavel.desktop.screens.auctions;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.gavel.desktop.feed.Failures;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.SaleInfo;

/** Asks for the final state of each sale that has ended without the app having seen it. */
final class SaleLookUps {
    /** Just after a sale has ended, the answer may still be an earlier state. It is asked for again after this time. */
    static final long RETRY_MS = 1_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final BoardModel auctions;
    private final Function<String, CompletableFuture<SaleInfo>> request;
    private final Executor ui;
    private final Runnable changed;
    private final Map<String, Long> nextRequestMs = new HashMap<>();
    private long nowMs;

    /** @param changed called when an answer has changed the model */
    SaleLookUps(
            BoardModel auctions, Function<String, CompletableFuture<SaleInfo>> request, Executor ui, Runnable changed) {
        this.auctions = auctions;
        this.request = request;
        this.ui = ui;
        this.changed = changed;
    }

    void tick(long timeMs) {
        nowMs = timeMs;
        for (String saleId : auctions.salesToLookUp()) {
            if (nextRequestMs.getOrDefault(saleId, nowMs) <= nowMs) {
                nextRequestMs.put(saleId, NEVER);
                request.apply(saleId).whenCompleteAsync((sale, failure) -> onAnswer(saleId, sale, failure), ui);
            }
        }
    }

    /** Allows another request unless the cluster has refused this one, which it would do again. */
    private void onAnswer(String saleId, SaleInfo sale, Throwable failure) {
        if (failure == null || Failures.cause(failure) instanceof NoAnswerException) {
            nextRequestMs.put(saleId, nowMs + RETRY_MS);
        }
        if (failure == null) {
            auctions.lookedUp(sale, nowMs);
            changed.run();
        }
    }
}
