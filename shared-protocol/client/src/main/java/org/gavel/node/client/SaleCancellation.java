package org.gavel.node.client;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.notation.SaleTitles;

/** Cancels a sale. The ledger's entry comes first, so that no guest sees the lots being withdrawn. */
final class SaleCancellation {
    private static final String WITHDRAWN = "the sale was cancelled";

    private final AuctionHouse house;
    private final String saleId;

    private SaleCancellation(AuctionHouse house, String saleId) {
        this.house = house;
        this.saleId = saleId;
    }

    /** See {@link AuctionHouse#cancelSale}. */
    static CompletableFuture<Ledger> run(AuctionHouse house, String typedId, String reason) {
        return house.ledger().thenCompose(ledger -> {
            try {
                SaleResult sale = ledger.sale(typedId);
                if (sale.single() && !sale.finished()) {
                    throw new RefusedException(SaleTitles.quoted(sale.title())
                            + " is a running auction of one item; cancel it after it has ended");
                }
                // A cancellation that was interrupted has its entry, and only has to end the sale.
                CompletableFuture<Ledger> recorded = ledger.isCancelled(sale.saleId()) && !sale.finished()
                        ? CompletableFuture.completedFuture(ledger)
                        : house.record(ledger.changes().cancel(typedId), reason);
                return sale.finished()
                        ? recorded
                        : recorded.thenCompose(any -> new SaleCancellation(house, sale.saleId()).end())
                                .thenCompose(any -> house.ledger());
            } catch (LedgerException e) {
                throw new RefusedException(e.getMessage());
            }
        });
    }

    /** The pause keeps a timed sale from opening its next lot. A sale may end by itself at any step. */
    private CompletableFuture<Void> end() {
        return house.sale(saleId)
                .thenCompose(sale -> ClerkCommands.becomeClerk(house, sale))
                .thenCompose(any -> attempt(SaleWord.pause()))
                .thenCompose(any -> house.sale(saleId))
                .thenCompose(sale -> CompletableFuture.allOf(sale.lots().stream()
                        .filter(LotInfo::isOpen)
                        .map(lot -> attempt(SaleWord.withdraw(lot.lot(), WITHDRAWN)))
                        .toArray(CompletableFuture<?>[]::new)))
                .thenCompose(any -> ClerkCommands.require(house, saleId, SaleWord.end()))
                .exceptionallyCompose(this::failUnlessEnded);
    }

    /** Sends a command whose failure the last step would show. */
    private CompletableFuture<Void> attempt(SaleWord command) {
        return house.say(saleId, command).handle((result, failure) -> null);
    }

    /** A lot that a clerk has just closed ends only by the clock, so the pause must not outlast a failure. */
    private CompletableFuture<Void> failUnlessEnded(Throwable failure) {
        return attempt(SaleWord.resume()).thenCompose(any -> house.sale(saleId)).thenAccept(sale -> {
            if (sale.phase() != SalePhase.FINISHED) {
                throw new RefusedException(
                        SaleTitles.quoted(sale.title()) + " is off the phones and the bills, but has not ended ("
                                + Objects.requireNonNullElse(failure.getCause(), failure)
                                        .getMessage() + "); cancel it again");
            }
        });
    }
}
