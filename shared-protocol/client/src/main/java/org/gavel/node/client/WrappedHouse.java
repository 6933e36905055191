package org.gavel.node.client;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.protocol.identity.Uid;

/** Handles some types of calls itself, and leaves everything else to another client. */
public class WrappedHouse implements AuctionHouse {
    private final AuctionHouse house;
    private final Map<Class<?>, Function<HouseCall<?>, CompletableFuture<?>>> handlers = new HashMap<>();

    public WrappedHouse(AuctionHouse house) {
        this.house = house;
    }

    /** Sets the handler of one type of calls. All handlers must be set before other threads use this client. */
    public final <T, C extends HouseCall<T>> WrappedHouse on(Class<C> type, Function<C, CompletableFuture<T>> handler) {
        handlers.put(type, call -> handler.apply(type.cast(call)));
        return this;
    }

    @Override
    @SuppressWarnings("unchecked") // The signature of 'on' ties each handler's answer to its call.
    public <T> CompletableFuture<T> call(HouseCall<T> call) {
        return (CompletableFuture<T>)
                handlers.getOrDefault(call.getClass(), house::call).apply(call);
    }

    @Override
    public Uid bidderId() {
        return house.bidderId();
    }

    @Override
    public void close() {
        house.close();
    }
}
