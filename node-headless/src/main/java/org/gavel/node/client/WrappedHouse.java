package org.gavel.node.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.protocol.identity.Uid;

/** Handles some types of calls itself, and leaves everything else to another client. */
public class WrappedHouse implements AuctionHouse {
    private final AuctionHouse house;
    private final CallTable handlers = new CallTable();

    public WrappedHouse(AuctionHouse house) {
        this.house = house;
    }

    /** Sets the handler of one type of calls. All handlers must be set before other threads use this client. */
    public final <T, C extends HouseCall<T>> WrappedHouse on(Class<C> type, Function<C, CompletableFuture<T>> handler) {
        handlers.on(type, handler);
        return this;
    }

    @Override
    public <T> CompletableFuture<T> call(HouseCall<T> call) {
        return handlers.handles(call.getClass()) ? handlers.answer(call) : house.call(call);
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
