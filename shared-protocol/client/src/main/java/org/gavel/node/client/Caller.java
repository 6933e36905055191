package org.gavel.node.client;

import java.util.concurrent.CompletableFuture;

/** The one method on which the whole client rests. Whatever wraps it wraps every request. */
public interface Caller {
    /** Makes a call, and returns its answer. */
    <T> CompletableFuture<T> call(HouseCall<T> call);
}
