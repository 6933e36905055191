package org.gavel.node.client;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;

/** A client without a cluster, such as that of a replay. It refuses every call with the same reason. */
public record RefusingHouse(String reason) implements AuctionHouse {
    @Override
    public <T> CompletableFuture<T> call(HouseCall<T> call) {
        RefusedException refusal = new RefusedException(reason);
        if (call instanceof HouseCall.Watch watch) {
            watch.listener().onEnd(refusal);
        }
        return CompletableFuture.failedFuture(refusal);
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
