package org.gavel.desktop.model.event;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.gavel.desktop.feed.Failures;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.event.Comparison;

/**
 * Decides when this computer's unused logs are compared with the event. A comparison takes seconds and commits entries,
 * so it is repeated only after a change. This class is confined to one thread and never blocks.
 */
final class ComparisonWatcher {
    /** An event that is paused cannot be compared, and asking it commits nothing. */
    static final long RETRY_MS = 10_000;

    /** A comparison that fails has already committed its entries, and its cause rarely goes away by itself. */
    static final long RETRY_AFTER_FAILURE_MS = 300_000;

    private final EventAccess access;
    private final Executor worker;
    private final Executor ui;
    private ComparisonState state = ComparisonState.UNKNOWN;
    private UnusedLogs logs = UnusedLogs.NONE;
    /** Counts the changes, so that a comparison that began before one is discarded. */
    private long changes;

    private boolean isUpToDate;
    private boolean isComparing;
    private long startedMs;
    private long waitMs;

    ComparisonWatcher(EventAccess access, Executor worker, Executor ui) {
        this.access = access;
        this.worker = worker;
        this.ui = ui;
    }

    ComparisonState state() {
        return state;
    }

    /** Starts a comparison if one is due. */
    void update(KnownEvent event, long nowMs) {
        if (!event.unusedLogs().equals(logs)) {
            state = event.unusedLogs().dismissals() == logs.dismissals() ? state : ComparisonState.UNKNOWN;
            logs = event.unusedLogs();
            invalidate();
        }
        if (!logs.needComparison()) {
            // A computer that rejoins has no unused logs until its new node has set the old ones aside.
            state = event.saved().role() == ComputerRole.JOINING ? state : ComparisonState.UNKNOWN;
        } else if (!isUpToDate && !isComparing && Math.abs(nowMs - startedMs) >= waitMs) {
            startedMs = nowMs;
            compare(event.name());
        }
    }

    /** Asks for a new comparison. A list of what is missing stays until then, but "Nothing is missing" does not. */
    void invalidate() {
        changes++;
        isUpToDate = false;
        waitMs = 0;
        if (state.missing().isEmpty()) {
            state = ComparisonState.UNKNOWN;
        }
    }

    private void compare(String name) {
        isComparing = true;
        long changesBefore = changes;
        CompletableFuture.supplyAsync(() -> compareBlocking(name), worker)
                .whenCompleteAsync(
                        (result, failure) -> {
                            isComparing = false;
                            if (changes == changesBefore) {
                                accept(result, failure);
                            }
                        },
                        ui);
    }

    private Optional<Comparison> compareBlocking(String name) {
        try {
            return access.compare(name);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    private void accept(Optional<Comparison> result, Throwable failure) {
        if (failure != null) {
            state = new ComparisonState(state.result(), Failures.message(failure));
            waitMs = RETRY_AFTER_FAILURE_MS;
        } else if (result.isEmpty()) {
            waitMs = RETRY_MS;
        } else {
            state = new ComparisonState(result, "");
            isUpToDate = true;
        }
    }
}
