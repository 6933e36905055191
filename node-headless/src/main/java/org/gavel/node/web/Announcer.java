package org.gavel.node.web;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.node.web.view.EventView;

/**
 * Tells the ring where this node serves phones, whenever the directory lacks that address. This covers the start, a new
 * address, a node that was evicted and came back, and a cluster that was founded anew.
 */
final class Announcer {
    /** The directory needs a moment to show an announcement, and a node that is not a member yet is refused. */
    static final long RETRY_MS = 1_000;

    private final String url;
    private final Supplier<CompletableFuture<?>> announce;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
    private long nextMs = Long.MIN_VALUE;

    Announcer(String url, Supplier<CompletableFuture<?>> announce) {
        this.url = url;
        this.announce = announce;
    }

    void check(EventView event, long nowMs) {
        if (event.connected() && !event.servers().contains(url) && last.isDone() && nowMs >= nextMs) {
            nextMs = nowMs + RETRY_MS;
            last = announce.get();
        }
    }
}
