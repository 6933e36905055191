package org.gavel.node.web.view;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gavel.protocol.host.Host;

/**
 * Repeats a request with a pause after each answer or failure, so that at most one is in flight.
 *
 * @param <T> the type of the answer
 */
final class Poll<T> {
    private final Host host;
    private final long pauseMs;
    private final Supplier<CompletableFuture<T>> request;
    private final Consumer<T> onAnswer;

    Poll(Host host, long pauseMs, Supplier<CompletableFuture<T>> request, Consumer<T> onAnswer) {
        this.host = host;
        this.pauseMs = pauseMs;
        this.request = request;
        this.onAnswer = onAnswer;
    }

    /** Sends the first request. A failure is not reported, because the next request makes up for it. */
    void start() {
        request.get().whenComplete((answer, failure) -> {
            host.schedule(pauseMs, this::start);
            if (failure == null) {
                host.atEndOfPass(() -> onAnswer.accept(answer)); // A future would swallow an exception.
            }
        });
    }
}
