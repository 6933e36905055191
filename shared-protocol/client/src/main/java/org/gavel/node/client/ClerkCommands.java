package org.gavel.node.client;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;

/** Sends a command that needs a clerk, on behalf of staff who may not have taken that role in the sale yet. */
public final class ClerkCommands {
    private ClerkCommands() {}

    /** Makes the client a clerk if it is none, and sends the command. A refusal of either fails the future. */
    public static CompletableFuture<Void> send(AuctionHouse house, SaleInfo sale, SaleWord command) {
        return becomeClerk(house, sale).thenCompose(done -> require(house, sale.saleId(), command));
    }

    /** Makes the client a clerk if it is none, and returns the sale as a clerk sees it. */
    public static CompletableFuture<SaleInfo> read(AuctionHouse house, String saleId) {
        return house.sale(saleId).thenCompose(sale -> {
            if (sale.phase() == SalePhase.FINISHED) {
                throw new RefusedException("this sale has ended, so its lots cannot be changed");
            }
            return becomeClerk(house, sale).thenCompose(done -> house.sale(saleId));
        });
    }

    static CompletableFuture<Void> becomeClerk(AuctionHouse house, SaleInfo sale) {
        return sale.isClerk()
                ? CompletableFuture.completedFuture(null)
                : require(house, sale.saleId(), SaleWord.clerk());
    }

    /** Sends a command, and fails with the reason if the sale rejects it. */
    public static CompletableFuture<Void> require(AuctionHouse house, String saleId, SaleWord command) {
        return house.say(saleId, command).thenAccept(result -> {
            if (!result.accepted()) {
                boolean isCurrency = ReasonCode.WRONG_CURRENCY.code().equals(result.reasonCode());
                throw new RefusedException(
                        isCurrency ? RefusalCode.WRONG_CURRENCY : RefusalCode.OTHER, result.reason());
            }
        });
    }
}
