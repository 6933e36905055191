package org.gavel.node.runtime;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.slf4j.LoggerFactory;

/** Runs calls to the database on a few worker threads. A node that makes no calls has no threads or connections. */
public final class StoreWorkers implements StoreExecutor, AutoCloseable {
    /** This also limits the connections. It leaves room for a claim beside a few slow searches. */
    static final int THREADS = 4;
    /** A longer queue would only hold calls that time out. */
    static final int QUEUED_MAX = 256;
    /** The manager calls every few seconds, so a node that has been idle for this long is not the manager. */
    private static final long IDLE_MS = 10_000;

    private final ItemStore store;
    private final String location;
    private final Runnable disconnect;
    private final Executor nodeThread;
    private final long timeoutMs;
    private final long idleMs;
    private final ThreadPoolExecutor workers;
    private final ScheduledThreadPoolExecutor timers =
            new ScheduledThreadPoolExecutor(1, task -> daemon(task, "catalogue-timer"));
    private ScheduledFuture<?> idleTimer;

    /** Creates workers that run {@code disconnect} when the calls have stopped. */
    public StoreWorkers(ItemStore store, String location, Runnable disconnect, Executor nodeThread) {
        this(store, location, disconnect, nodeThread, TIMEOUT_MS, IDLE_MS);
    }

    StoreWorkers(
            ItemStore store, String location, Runnable disconnect, Executor nodeThread, long timeoutMs, long idleMs) {
        this.store = store;
        this.location = location;
        this.disconnect = disconnect;
        this.nodeThread = nodeThread;
        this.timeoutMs = timeoutMs;
        this.idleMs = idleMs;
        workers = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                idleMs,
                TimeUnit.MILLISECONDS,
                new ArrayBlockingQueue<>(QUEUED_MAX),
                task -> daemon(task, "catalogue-worker"));
        workers.allowCoreThreadTimeOut(true);
        timers.setKeepAliveTime(idleMs, TimeUnit.MILLISECONDS);
        timers.allowCoreThreadTimeOut(true);
        timers.setRemoveOnCancelPolicy(true);
    }

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public String location() {
        return location;
    }

    @Override
    public <T> void submit(Call<T> call, Consumer<T> onAnswer, Consumer<String> onFailure) {
        // The first of the answer, the timeout and the rejection chooses the callback.
        CompletableFuture<Runnable> callback = new CompletableFuture<>();
        callback.thenAccept(nodeThread::execute);
        Consumer<String> fail = reason -> callback.complete(() -> onFailure.accept(reason));
        Runnable task = () -> {
            try {
                T answer = call.run(store);
                callback.complete(() -> onAnswer.accept(answer));
            } catch (StoreException e) {
                fail.accept(e.getMessage());
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(StoreWorkers.class).error("a call to the database failed unexpectedly", e);
                fail.accept("the database driver failed (" + e.getClass().getSimpleName() + ")");
            } finally {
                postponeDisconnect();
            }
        };
        try {
            workers.execute(task);
            ScheduledFuture<?> timeout = timers.schedule(
                    () -> {
                        workers.remove(task);
                        fail.accept("the database did not answer within " + timeoutMs / 1_000 + " s");
                    },
                    timeoutMs,
                    TimeUnit.MILLISECONDS);
            callback.thenRun(() -> timeout.cancel(false));
        } catch (RejectedExecutionException e) {
            fail.accept("too many requests are waiting for the database");
        }
    }

    private synchronized void postponeDisconnect() {
        if (idleTimer != null) {
            idleTimer.cancel(false);
        }
        if (!timers.isShutdown()) {
            idleTimer = timers.schedule(disconnect, idleMs, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public synchronized void close() {
        workers.shutdownNow();
        timers.shutdownNow();
        disconnect.run();
    }
}
