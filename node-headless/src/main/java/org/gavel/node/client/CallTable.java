package org.gavel.node.client;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Gives each call to the handler of its type. Any thread may use a table once it is filled. */
final class CallTable {
    private final Map<Class<?>, Function<HouseCall<?>, CompletableFuture<?>>> handlers = new HashMap<>();

    <T, C extends HouseCall<T>> CallTable on(Class<C> type, Function<C, CompletableFuture<T>> handler) {
        handlers.put(type, call -> handler.apply(type.cast(call)));
        return this;
    }

    boolean handles(Class<?> type) {
        return handlers.containsKey(type);
    }

    @SuppressWarnings("unchecked") // The signature of 'on' ties each handler's answer to its call.
    <T> CompletableFuture<T> answer(HouseCall<T> call) {
        return (CompletableFuture<T>) handlers.get(call.getClass()).apply(call);
    }
}
