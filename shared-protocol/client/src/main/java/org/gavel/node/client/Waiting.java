package org.gavel.node.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Offers blocking waits that can be interrupted. */
public final class Waiting {
    private Waiting() {}

    /** Returns the future's value, or rethrows its failure unwrapped. */
    public static <T> T on(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }

    /**
     * Waits until the condition holds, and returns false on timeout.
     *
     * @param monitor must be held by the caller, and be notified whenever the condition may have changed
     */
    public static boolean until(Object monitor, BooleanSupplier condition, long timeoutMs) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!condition.getAsBoolean()) {
            long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
            if (leftMs <= 0) {
                return false;
            }
            monitor.wait(leftMs);
        }
        return true;
    }
}
