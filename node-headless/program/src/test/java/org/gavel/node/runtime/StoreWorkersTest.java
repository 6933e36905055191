package org.gavel.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.gavel.node.catalogue.store.StoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that every call gets exactly one callback, on the node's thread. */
@Timeout(30)
class StoreWorkersTest {
    private static final long NEVER_MS = 3_600_000;

    private final BlockingQueue<Runnable> nodeThread = new LinkedBlockingQueue<>();
    private final Semaphore disconnects = new Semaphore(0);
    private final CompletableFuture<String> slowAnswer = new CompletableFuture<>();
    private final List<String> answers = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    private StoreWorkers workers(long timeoutMs, long idleMs) {
        return new StoreWorkers(null, "shop", disconnects::release, nodeThread::add, timeoutMs, idleMs);
    }

    @Test
    void shouldPassOnAnswersAndFailures() throws InterruptedException {
        try (StoreWorkers workers = workers(NEVER_MS, NEVER_MS)) {
            workers.submit(store -> "lamp", answers::add, failures::add);
            workers.<String>submit(
                    store -> {
                        throw new StoreException("down");
                    },
                    answers::add,
                    failures::add);
            nodeThread.take().run();
            nodeThread.take().run();
        }
        assertThat(answers).containsExactly("lamp");
        assertThat(failures).containsExactly("down");
    }

    @Test
    void shouldDropAnAnswerAfterItsTimeoutAndDisconnectWhenIdle() throws InterruptedException {
        Semaphore started = new Semaphore(0);
        try (StoreWorkers workers = workers(1, 1)) {
            // A call that times out before a worker takes it never runs, so it is submitted until it has started.
            do {
                failures.clear();
                workers.submit(
                        store -> {
                            started.release();
                            return slowAnswer.join();
                        },
                        answers::add,
                        failures::add);
                nodeThread.take().run();
            } while (!started.tryAcquire());
            slowAnswer.complete("late");
            disconnects.acquire();
        }
        assertThat(failures).singleElement().asString().contains("did not answer");
        assertThat(nodeThread).isEmpty();
    }

    @Test
    void shouldRefuseCallsBeyondTheQueue() {
        try (StoreWorkers workers = workers(NEVER_MS, NEVER_MS)) {
            for (int i = 0; i <= StoreWorkers.THREADS + StoreWorkers.QUEUED_MAX; i++) {
                workers.submit(store -> slowAnswer.join(), answers::add, failures::add);
            }
            assertThat(failures).isEmpty();
            nodeThread.forEach(Runnable::run);
            assertThat(failures).containsExactly("too many requests are waiting for the database");
        } finally {
            slowAnswer.complete("late");
        }
    }
}
