package org.gavel.node.catalogue.store;

import java.util.function.Consumer;

/** Runs the blocking calls of an {@link ItemStore} outside the node's thread. */
public interface StoreExecutor {
    /** A call fails if it has no answer this long after it was submitted. */
    long TIMEOUT_MS = 3_000;

    /** One or more calls to the store. It runs on another thread, so it must not touch the node's state. */
    @FunctionalInterface
    interface Call<T> {
        T run(ItemStore store) throws StoreException;
    }

    /** Names the database for people, without any password. */
    String location();

    /**
     * Submits a call from the node's thread. Exactly one of the callbacks runs later, on the node's thread and never
     * within this method.
     *
     * @param onFailure receives the reason (an exception, a timeout or a full queue), which never contains a password
     */
    <T> void submit(Call<T> call, Consumer<T> onAnswer, Consumer<String> onFailure);
}
