package org.gavel.node.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Hammer;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.ResultRow;

/**
 * A bidder who is not blocked, and to whom a lot can go in place of its winner.
 *
 * @param cents that bidder's highest bid
 */
public record NextBidder(Bidder bidder, String label, long cents) {
    /** The message if there is no such bidder. */
    public static final String NONE_LEFT =
            "every bidder on record has had the lot or is blocked; give a paddle and a price, or void the lot";

    /** Finds the best bidder whose bill has not had the lot since its hammer fell. */
    public static CompletableFuture<Optional<NextBidder>> find(AuctionHouse house, Ledger ledger, ResultRow row) {
        return best(house, ledger, row, bidder -> hasHad(ledger, row, bidder));
    }

    /** Finds the best bidder after the winner. Corrections do not change who that is. */
    public static CompletableFuture<Optional<NextBidder>> runnerUp(AuctionHouse house, Ledger ledger, ResultRow row) {
        Ledger people = ledger.unmerged();
        Guest winner = people.row(row.saleId(), row.lot()).hammerBuyer();
        return best(house, ledger, row, bidder -> people.guest(bidder)
                .filter(guest -> guest.equals(winner))
                .isPresent());
    }

    /** Reads the history only if the runner-up whom the ledger knows is ruled out. */
    private static CompletableFuture<Optional<NextBidder>> best(
            AuctionHouse house, Ledger ledger, ResultRow row, Predicate<Bidder> isSkipped) {
        Ledger people = ledger.unmerged();
        Predicate<Bidder> isEligible =
                bidder -> people.guest(bidder).filter(people::isBlocked).isEmpty() && !isSkipped.test(bidder);
        Guest second = people.row(row.saleId(), row.lot()).runnerUp();
        if (second != null && isEligible.test(second.reference())) {
            return CompletableFuture.completedFuture(
                    Optional.of(new NextBidder(second.reference(), second.label(), row.runnerUpCents())));
        }
        return house.histories()
                .all(HistoryQuery.of(row.saleId(), ledger.sale(row.saleId()).single() ? "" : row.lot()))
                .thenApply(NextBidder::requireCurrent)
                .thenApply(page -> page.ranking().stream()
                        .map(bid -> of(ledger, row, bid))
                        .filter(next -> isEligible.test(next.bidder))
                        .findFirst());
    }

    private static HistoryPage requireCurrent(HistoryPage page) {
        if (page.status() == HistoryPage.Status.PROVISIONAL) {
            throw new NoAnswerException(
                    "the auctioneer does not answer, so the list of bidders may be incomplete; try again once the sale runs");
        }
        return page;
    }

    private static NextBidder of(Ledger ledger, ResultRow row, HistoryLine bid) {
        Bidder bidder = HistoryGuests.bidder(row.saleId(), bid.bidder());
        return new NextBidder(
                bidder,
                ledger.unmerged()
                        .guest(bidder)
                        .map(Guest::label)
                        .orElse(bid.bidder().label()),
                bid.amountCents());
    }

    /** Returns true if the lot has been on the bidder's bill since its hammer fell. */
    public static boolean hasHad(Ledger ledger, ResultRow row, Bidder bidder) {
        return ledger.guest(bidder).filter(buyersSoFar(ledger, row)::contains).isPresent();
    }

    private static List<Guest> buyersSoFar(Ledger ledger, ResultRow row) {
        List<Guest> buyers =
                new ArrayList<>(Stream.ofNullable(row.hammerBuyer()).toList());
        for (LedgerEntry entry : ledger.entries()) {
            if (entry.change() instanceof Change.Correction sale
                    && sale.buyer() != null
                    && !ledger.isReversed(entry.number())
                    && isOf(row, sale.hammer())) {
                ledger.guest(sale.buyer()).ifPresent(buyers::add);
            }
        }
        return buyers;
    }

    private static boolean isOf(ResultRow row, Hammer hammer) {
        return row.hammer() == null
                ? hammer.address().equals(row.address()) && hammer.buyer().isNobody()
                : hammer.equals(row.hammer());
    }

    /** Returns the correction that sells the lot to this bidder. */
    public Change sale(Ledger ledger, ResultRow row) {
        return ledger.changes().sellTo(row.saleId(), row.lot(), bidder, cents);
    }
}
