package org.gavel.node.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;

/** Finds a guest's paddle in one sale. It is a spare one if somebody else had the guest's own there first. */
public final class SalePaddle {
    private SalePaddle() {}

    /**
     * Returns nothing if the guest has not taken part in the sale. Fails if no paddle stands for this guest alone.
     *
     * @param eventPaddle the guest's paddle in the web directory
     */
    public static CompletableFuture<Optional<Integer>> find(GuestApi house, SaleInfo sale, int eventPaddle) {
        return house.currentWebDirectory()
                .thenApply(directory -> directory.guest(eventPaddle).flatMap(guest -> of(sale, guest.uid())));
    }

    private static Optional<Integer> of(SaleInfo sale, Uid guest) {
        Optional<Integer> paddle = sale.bidders().stream()
                .filter(one -> one.uid().equals(guest.toString()))
                .map(BidderInfo::paddle)
                .findFirst();
        if (paddle.isPresent()
                && sale.bidders().stream()
                                .filter(one -> one.paddle() == paddle.get())
                                .count()
                        > 1) {
            throw new RefusedException(
                    ReasonCode.PADDLE_SHARED.with(paddle.get()).sentence());
        }
        return paddle;
    }
}
