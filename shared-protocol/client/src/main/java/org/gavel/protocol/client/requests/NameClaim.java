package org.gavel.protocol.client.requests;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.protocol.client.NoClusterException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.wire.Json;

/**
 * Claims the client's name before its first command. In a secured cluster, a name belongs to the key that used it
 * first, so the client asks the manager once and queues its commands in order until the answer arrives. If the ring has
 * no manager, the client proceeds without an answer, because each auctioneer checks the name too.
 */
public final class NameClaim {
    /**
     * Limits the wait for the manager. An auction keeps running without a manager, so its bidders must not be blocked.
     */
    static final long TIMEOUT_MS = 3_000;

    /** A call that waits for the claim to be answered. */
    private record PendingCall<T>(Supplier<CompletableFuture<T>> call, CompletableFuture<T> answer) {
        void run() {
            call.get().whenComplete((result, failure) -> {
                if (failure == null) {
                    answer.complete(result);
                } else {
                    answer.completeExceptionally(failure);
                }
            });
        }
    }

    private final Host host;
    private final ServerCalls calls;
    private final String name;
    private final List<PendingCall<?>> waiting = new ArrayList<>();
    private boolean known;

    public NameClaim(Host host, ServerCalls calls, String name) {
        this.host = host;
        this.calls = calls;
        this.name = name;
        known = name.isEmpty(); // The app has no name to claim until its user gives one.
    }

    public <T> CompletableFuture<T> afterClaim(Supplier<CompletableFuture<T>> call) {
        if (known || !host.isSealed()) {
            return call.get();
        }
        PendingCall<T> pending = new PendingCall<>(call, new CompletableFuture<>());
        waiting.add(pending);
        if (waiting.size() == 1) {
            claim();
        }
        return pending.answer();
    }

    private void claim() {
        Host.Cancellable timeout = host.schedule(TIMEOUT_MS, () -> {
            if (calls.hasHeard() && !calls.hasOnlyOtherVersions()) {
                proceed();
            }
        });
        calls.call(RequestKind.NAME, Json.object("name", name).toString()).whenComplete((nothing, failure) -> {
            timeout.cancel();
            if (failure instanceof RefusedException || failure instanceof NoClusterException) {
                takeAll().forEach(pending -> pending.answer().completeExceptionally(failure));
            } else {
                proceed();
            }
        });
    }

    private void proceed() {
        known = true;
        takeAll().forEach(PendingCall::run);
    }

    private List<PendingCall<?>> takeAll() {
        List<PendingCall<?>> all = List.copyOf(waiting);
        waiting.clear();
        return all;
    }
}
