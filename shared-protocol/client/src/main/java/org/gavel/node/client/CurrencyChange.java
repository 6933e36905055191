package org.gavel.node.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.SaleResult;

/** Gives an event's sales another currency, which is possible only while no amount has been agreed in the old one. */
final class CurrencyChange {
    private CurrencyChange() {}

    /** Changes the sales that have the old currency. It can be repeated after a failure. */
    static CompletableFuture<Void> ofSales(AuctionHouse house, String stated, String currency) {
        return house.ledger().thenCompose(ledger -> {
            // A cluster that is not a hosted event states no currency, so it has that of its sales.
            String old = stated.isEmpty() && ledger.currencies().size() == 1
                    ? ledger.currencies().get(0)
                    : stated;
            if (old.equals(currency)) {
                return CompletableFuture.completedFuture(null);
            }
            if (ledger.bills().stream().anyMatch(bill -> isSame(bill.currency(), old))) {
                throw new RefusedException("guests already have bills in the old currency, so it cannot be changed;"
                        + " if those were a trial, cancel that sale and reverse its entries first");
            }
            List<CompletableFuture<SaleInfo>> sales = ledger.sales().stream()
                    .filter(sale -> !sale.single() && !sale.finished() && !ledger.isCancelled(sale.saleId()))
                    .filter(sale -> isSame(sale.currency(), old))
                    .map(sale -> house.sale(sale.saleId()))
                    .toList();
            List<String> singles = ledger.sales().stream()
                    .filter(sale -> !stated.isEmpty() && sale.single() && !sale.finished())
                    .map(SaleResult::saleId)
                    .toList();
            return CompletableFuture.allOf(sales.toArray(CompletableFuture<?>[]::new))
                    .thenCompose(read -> singles.isEmpty()
                            ? CompletableFuture.completedFuture(read)
                            : checkSingleAuctions(house, singles))
                    .thenCompose(read -> change(
                            house, sales.stream().map(CompletableFuture::join).toList(), currency));
        });
    }

    /** A single auction has the event's currency, so its bids would change their value. */
    private static CompletableFuture<Void> checkSingleAuctions(AuctionHouse house, List<String> ids) {
        return house.status().thenAccept(status -> status.auctions().stream()
                .filter(auction -> ids.contains(auction.auctionId()))
                .forEach(CurrencyChange::requireNoBids));
    }

    private static void requireNoBids(AuctionInfo auction) {
        if (auction.bidding().bids() > 0) {
            throw new RefusedException("'" + auction.title() + "' already has bids, so the currency cannot be changed");
        }
        if (!auction.isReported() && !auction.status().isOver()) {
            throw new RefusedException(
                    "it is not known yet whether '" + auction.title() + "' has bids; try again once it is running");
        }
    }

    /** Every sale is checked first, so that a refusal usually leaves all of them as they were. */
    private static CompletableFuture<Void> change(AuctionHouse house, List<SaleInfo> sales, String currency) {
        for (SaleInfo sale : sales) {
            if (sale.lots().stream().anyMatch(lot -> lot.bids() > 0 || lot.soldCents() > 0)) {
                throw new RefusedException("'" + sale.title() + "' already has bids, so its currency cannot be changed;"
                        + " cancel that sale first if it was a false start");
            }
        }
        return CompletableFuture.allOf(sales.stream()
                .map(sale -> ClerkCommands.send(house, sale, SaleWord.currency(currency)))
                .toArray(CompletableFuture<?>[]::new));
    }

    private static boolean isSame(String one, String other) {
        return Amount.currencyKey(one).equals(Amount.currencyKey(other));
    }
}
