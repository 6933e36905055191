package org.gavel.desktop.testing;

import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.protocol.identity.Uid;

/** A client that answers the calls for which a test sets handlers, and throws on any other. */
public final class FakeCalls implements AuctionHouse {
    private FakeCalls() {}

    public static WrappedHouse house() {
        return new WrappedHouse(new FakeCalls());
    }

    @Override
    public <T> CompletableFuture<T> call(HouseCall<T> call) {
        throw new IllegalStateException("the test does not expect " + call);
    }

    @Override
    public Uid bidderId() {
        return Uid.NOBODY;
    }

    @Override
    public void close() {
        // It holds no resources.
    }
}
