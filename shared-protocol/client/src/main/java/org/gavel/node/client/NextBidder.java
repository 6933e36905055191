package org.gavel.node.client;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.client.ClosingTerms;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.ledger.SecondChances;
import org.gavel.protocol.ledger.SecondChances.Offer;

/**
 * A bidder who is not blocked, and to whom a lot can go in place of its winner.
 *
 * @param cents that bidder's highest bid
 */
public record NextBidder(Bidder bidder, String label, long cents) {
    /** The message if there is no such bidder. */
    public static final String NONE_LEFT =
            "every other bidder on record has declined the lot, shares a bill with a buyer or is blocked; give a paddle and a price, or void the lot";

    /** Finds the first of the lot's {@link SecondChances ranking}. */
    public static CompletableFuture<Optional<NextBidder>> find(AuctionHouse house, Ledger ledger, ResultRow row) {
        return choose(house, ledger, row, SecondChances::next);
    }

    /** Does the same, unless a second chance has been taken: it then finds the present buyer. */
    public static CompletableFuture<Optional<NextBidder>> runnerUp(AuctionHouse house, Ledger ledger, ResultRow row) {
        return choose(house, ledger, row, SecondChances::runnerUp);
    }

    private static CompletableFuture<Optional<NextBidder>> choose(
            AuctionHouse house, Ledger ledger, ResultRow row, Function<SecondChances, Optional<Offer>> choice) {
        CompletableFuture<SaleInfo> sale =
                row.hammer() == null && !ledger.sale(row.saleId()).single()
                        ? house.sale(row.saleId())
                        : CompletableFuture.completedFuture(null);
        return sale.thenCompose(info -> house.histories()
                .all(HistoryQuery.of(row.saleId(), ledger.sale(row.saleId()).single() ? "" : row.lot()))
                .handle((page, failure) -> {
                    List<HistoryLine> lines = page == null ? List.of() : page.lines();
                    Optional<Offer> best = choice.apply(highBid(info, row)
                            .map(bid -> SecondChances.ofPassedLot(ledger, row, lines, bid))
                            .orElseGet(() -> SecondChances.of(ledger, row, lines)));
                    // The result has the sale's two best bids, so only a lower bid needs the whole history.
                    if (row.runnerUp() == null || best.isEmpty() || best.get().cents() < row.runnerUpCents()) {
                        requireCurrent(page, failure);
                    }
                    return best.map(offer -> new NextBidder(offer.bidder(), offer.label(), offer.cents()));
                }));
    }

    /** Returns the high bidder of a passed lot, with the price at which a clerk's accept would have sold it. */
    private static Optional<SaleResult.Bid> highBid(SaleInfo sale, ResultRow row) {
        LotInfo lot = sale == null ? null : sale.lot(row.lot());
        if (lot == null || lot.phase() != LotPhase.PASSED || lot.bids() == 0 || !sale.takesMaximums()) {
            return Optional.empty();
        }
        ClosingTerms terms = sale.secrets().closingTerms().get(lot.lot());
        if (terms == null) {
            throw new RefusedException(
                    "the high bidder of lot " + lot.lot() + " may have offered more than the last bid,"
                            + " which only the sale's clerks can see; ask a clerk, or give a paddle and a price");
        }
        return terms.claim()
                .map(claim -> new SaleResult.Bid(
                        lot.highBidder().in(row.saleId()),
                        terms.prices().acceptCents(lot.priceCents(), claim.maximumCents())));
    }

    private static void requireCurrent(HistoryPage page, Throwable failure) {
        if (failure != null) {
            throw failure instanceof CompletionException wrapped ? wrapped : new CompletionException(failure);
        }
        if (page.status() == HistoryPage.Status.PROVISIONAL) {
            throw new NoAnswerException(
                    "the auctioneer does not answer, so the list of bidders may be incomplete; try again once the sale runs");
        }
    }

    /** Returns true if the lot is on this bidder's bill already. */
    public boolean isBuyer(Ledger ledger, ResultRow row) {
        return row.isSold() && ledger.guest(bidder).filter(row.buyer()::equals).isPresent();
    }

    /** Returns the correction that sells the lot to this bidder. */
    public Change sale(Ledger ledger, ResultRow row) {
        return ledger.changes().sellTo(row.saleId(), row.lot(), bidder, cents);
    }
}
