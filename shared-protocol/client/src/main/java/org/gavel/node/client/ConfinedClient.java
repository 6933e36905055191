package org.gavel.node.client;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;

/**
 * Makes an {@link AuctionClient} that is confined to one thread callable from any thread. The owning thread does the
 * work and completes the futures.
 */
public class ConfinedClient implements AuctionHouse {
    private final Executor owner;
    private final AuctionClient client;
    private final String rejectionMessage;
    /** Holds the unanswered calls. Only the client's thread uses it. */
    private final Set<CompletableFuture<?>> inFlight = new LinkedHashSet<>();

    /**
     * Wraps a client.
     *
     * @param owner runs tasks on the client's thread, or rejects them
     * @param rejectionMessage the message with which a rejected call fails
     */
    public ConfinedClient(Executor owner, AuctionClient client, String rejectionMessage) {
        this.owner = owner;
        this.client = client;
        this.rejectionMessage = rejectionMessage;
    }

    @Override
    public Uid bidderId() {
        return client.settings().bidder();
    }

    /** Returns the client, which may be used only on its own thread. */
    public final AuctionClient client() {
        return client;
    }

    /**
     * Runs {@code work} on the client's thread, where the client itself may be called, its futures' callbacks included.
     */
    public final void onClientThread(Consumer<AuctionClient> work) {
        submit(() -> work.accept(client));
    }

    @Override
    public final <T> CompletableFuture<T> call(HouseCall<T> call) {
        return withClient(call::sendWith);
    }

    @Override
    public void close() {
        onClientThread(AuctionClient::close);
    }

    /** Starts some work on the client's thread, and returns its result or the cause of its failure. */
    public final <T> CompletableFuture<T> withClient(Function<AuctionClient, CompletableFuture<T>> work) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        boolean accepted = submit(() -> {
            inFlight.add(answer);
            work.apply(client).whenComplete((value, failure) -> {
                inFlight.remove(answer);
                if (failure == null) {
                    answer.complete(value);
                } else {
                    answer.completeExceptionally(
                            failure instanceof CompletionException && failure.getCause() != null
                                    ? failure.getCause()
                                    : failure);
                }
            });
        });
        if (!accepted) {
            answer.completeExceptionally(new RefusedException(rejectionMessage));
        }
        return answer;
    }

    /** Fails all calls in flight, because the cluster does not admit this client. It runs on the client's thread. */
    final void failCallsInFlight(String message) {
        List.copyOf(inFlight).forEach(answer -> answer.completeExceptionally(new RefusedException(message)));
    }

    /** Returns false if the owner rejected the call. */
    final boolean submit(Runnable call) {
        try {
            owner.execute(call);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }
}
