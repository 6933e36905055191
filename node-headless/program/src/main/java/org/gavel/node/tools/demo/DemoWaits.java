package org.gavel.node.tools.demo;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.gavel.node.runtime.supervisor.NodeFailedException;

/** Waits for the demo's steps. A slow computer delays a step, or leaves no time for it, but never fails the check. */
final class DemoWaits {
    /** This limit only ends a demo that would hang. */
    static final long TIMEOUT_MS = 120_000;
    /** The end of the auction is noticed within this time. */
    private static final long ATTEMPT_MS = 400;

    /** Waits up to the given time for something, and returns it if it has come. */
    interface Attempt<T> {
        Optional<T> within(long timeoutMs) throws InterruptedException;
    }

    private final DemoReport report;
    private final BooleanSupplier auctionEnded;

    DemoWaits(DemoReport report, BooleanSupplier auctionEnded) {
        this.report = report;
        this.auctionEnded = auctionEnded;
    }

    /**
     * Waits for a step that needs an open auction. If the auction ends first, it reports that and returns nothing.
     *
     * @param step a clause in the past tense, such as "a new auctioneer took over"
     */
    <T> Optional<T> duringAuction(String step, Attempt<T> attempt) throws InterruptedException {
        long startNs = System.nanoTime();
        while (!auctionEnded.getAsBoolean()) {
            Optional<T> result = attempt.within(ATTEMPT_MS);
            if (result.isPresent()) {
                return result;
            }
            if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) > TIMEOUT_MS) {
                throw timeout(step);
            }
        }
        report.notice("the auction ended before " + step + "; run the demo on a less busy computer to see this step");
        return Optional.empty();
    }

    /** Returns the error for a step that has not happened within {@link #TIMEOUT_MS}. */
    static NodeFailedException timeout(String step) {
        return new NodeFailedException(
                "the demo stopped without a verdict, because " + TIMEOUT_MS / 1_000 + " s passed before " + step
                        + "; close other programs and run it again, and report it if it happens on an idle computer",
                null);
    }
}
