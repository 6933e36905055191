package org.gavel.node.web.view;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.gavel.protocol.client.AuctionClient;

/**
 * Repeats a request until the client is closed. A pause follows each answer or failure, so at most one is in flight.
 * The pause grows while answers are slow, which leaves an overloaded computer's time to the bids.
 *
 * @param restMs the pause while nothing changes
 * @param stretchMax the factor by which the pause may grow
 * @param <T> the type of the answer
 */
record RepeatedRequest<T>(
        AuctionClient client,
        PollTimer timer,
        LongSupplier pauseMs,
        LongSupplier restMs,
        int stretchMax,
        Supplier<CompletableFuture<T>> request,
        Consumer<T> onAnswer) {
    private static final int PAUSE_PER_WAIT = 20;

    /** Sends the first request. A failure is not reported, because the next request makes up for it. */
    void start() {
        send(0);
    }

    private void send(long previousWaitMs) {
        if (client.isClosed()) {
            return;
        }
        long sentMs = client.host().readClockMs();
        request.get().whenComplete((answer, failure) -> {
            long waitMs = client.host().readClockMs() - sentMs;
            long usualMs = pauseMs.getAsLong();
            // A single slow answer may be due to a failover.
            long wantedMs = PAUSE_PER_WAIT * Math.min(waitMs, previousWaitMs);
            if (failure != null) {
                timer.onChange();
            }
            timer.schedule(
                    Math.max(usualMs, Math.min(stretchMax * usualMs, wantedMs)),
                    restMs.getAsLong(),
                    () -> send(waitMs));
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
