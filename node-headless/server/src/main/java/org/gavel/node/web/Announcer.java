package org.gavel.node.web;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.gavel.node.web.view.EventView;
import org.gavel.protocol.client.RefusedException;

/**
 * Tells the ring where this node serves phones, whenever the directory lacks that address. This covers the start, a new
 * address, a node that was evicted and came back, and a cluster that was bootstrapped again.
 */
final class Announcer {
    /** The directory needs a moment to show an announcement, and a node that is not a member yet is refused. */
    static final long RETRY_MS = 1_000;
    /** A few refusals are usual while a ring forms. */
    static final int REFUSALS_BEFORE_WARNING = 10;

    private final String url;
    private final Supplier<CompletableFuture<?>> announce;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
    private long nextMs = Long.MIN_VALUE;
    private int refusals;

    Announcer(String url, Supplier<CompletableFuture<?>> announce) {
        this.url = url;
        this.announce = announce;
    }

    /** Announces the address if that is due. It returns a warning, once, when the ring keeps refusing it. */
    Optional<String> check(EventView event, long nowMs) {
        if (event.servers().contains(url)) {
            refusals = 0;
        } else if (event.connected() && last.isDone() && nowMs >= nextMs) {
            Throwable failure = last.handle((result, thrown) -> thrown).join();
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            nextMs = nowMs + RETRY_MS;
            last = announce.get();
            if (cause instanceof RefusedException && ++refusals == REFUSALS_BEFORE_WARNING) {
                return Optional.of("the cluster does not list " + url + " (" + cause.getMessage()
                        + "), so no QR code leads to this node; it keeps trying");
            }
        }
        return Optional.empty();
    }
}
