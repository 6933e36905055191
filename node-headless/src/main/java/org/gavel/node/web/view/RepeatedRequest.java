package org.gavel.node.web.view;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.gavel.protocol.client.AuctionClient;

/**
 * Repeats a request until the client is closed. A pause follows each answer or failure, so at most one is in flight.
 *
 * @param <T> the type of the answer
 */
record RepeatedRequest<T>(
        AuctionClient client, LongSupplier pauseMs, Supplier<CompletableFuture<T>> request, Consumer<T> onAnswer) {
    /** Sends the first request. A failure is not reported, because the next request makes up for it. */
    void start() {
        if (client.isClosed()) {
            return;
        }
        request.get().whenComplete((answer, failure) -> {
            client.host().schedule(pauseMs.getAsLong(), this::start);
            if (failure == null) {
                client.host().atEndOfPass(() -> report(answer)); // Here, the future would swallow an exception.
            }
        });
    }

    private void report(T answer) {
        if (!client.isClosed()) {
            onAnswer.accept(answer);
        }
    }
}
