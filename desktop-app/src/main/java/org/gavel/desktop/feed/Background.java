package org.gavel.desktop.feed;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;

/**
 * Makes the app's threads, and runs each piece of work that may block on a thread of its own. The app gets it from its
 * {@link AppClock}, so that a test's clock can stand still while any of these threads is working.
 */
public final class Background implements Executor {
    private final ThreadFactory threads;

    public Background(ThreadFactory threads) {
        this.threads = threads;
    }

    /** Returns a factory of threads with this name, which do not keep the app from exiting. */
    public ThreadFactory named(String name) {
        return work -> {
            Thread thread = threads.newThread(work);
            thread.setName(name);
            thread.setDaemon(true);
            return thread;
        };
    }

    @Override
    public void execute(Runnable work) {
        named("background").newThread(work).start();
    }

    public <T> CompletableFuture<T> call(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        execute(() -> {
            FutureTask<T> task = new FutureTask<>(work);
            task.run();
            try {
                result.complete(task.get());
            } catch (ExecutionException e) {
                result.completeExceptionally(e.getCause());
            } catch (InterruptedException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }
}
