package org.gavel.node.lists.merge;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.prompts.LotWithdrawal;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;

/**
 * Takes a lot out of a sale. Before the sale begins, the lot is deleted with its photo. Afterwards guests may know it,
 * so it is withdrawn and can be restored.
 *
 * @param sale a clerk's view ({@link ClerkCommands#read})
 */
public record LotRemoval(SaleInfo sale, LotInfo lot) {
    /** @throws RefusedException if the sale has no such lot */
    public static LotRemoval of(SaleInfo sale, String number) {
        if (sale.lot(number) == null) {
            throw new RefusedException(ReasonCode.UNKNOWN_LOT.with(number).sentence());
        }
        return new LotRemoval(sale, sale.lot(number));
    }

    public boolean deletes() {
        return sale.phase() == SalePhase.PREPARED && lot.phase() == LotPhase.WAITING;
    }

    public LotWithdrawal entry() {
        return new LotWithdrawal(lot);
    }

    public CompletableFuture<Void> send(AuctionHouse house) {
        if (!deletes()) {
            return ClerkCommands.require(house, sale.saleId(), SaleWord.withdraw(lot.lot(), ""));
        }
        // The next lot with this number must not inherit the photo.
        return ClerkCommands.require(house, sale.saleId(), SaleWord.remove(sale.listed(lot.lot())))
                .thenCompose(done -> house.setPictures(sale.saleId(), Map.of(lot.lot(), "")));
    }
}
