package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for conditions in other processes that announce no change, such as a database. */
final class Polling {
    private static final long INTERVAL_MS = 25;

    private Polling() {}

    static void until(String what, Callable<Boolean> condition) throws Exception {
        until(() -> what, condition);
    }

    static void until(Supplier<String> what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ProcessCluster.PATIENCE_MS);
        while (!condition.call()) {
            assertThat(System.nanoTime() < deadline).as(what).isTrue();
            pause();
        }
    }

    /** Leaves the processor to the other processes between two attempts. */
    static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(INTERVAL_MS));
    }
}
