package org.gavel.node.web.view;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.identity.Uid;

/** Adds a guest's attempt to the history of an auction that has ended. */
final class LateAttempts {
    /** The guest's answer waits so long for the report, so that the phone then finds the attempt in the history. */
    private static final long WAIT_MS = 1_000;

    private LateAttempts() {}

    /** Reports the attempt unless it may be a repeat of one that came in time. The future never fails. */
    static CompletableFuture<Void> report(AuctionClient client, FollowedSale sale, RelayedBid bid, GuestOffer offer) {
        LateBid late = new LateBid(
                sale.listed().auctionId(),
                sale.listed().isSale() ? bid.lot() : "",
                new Person(bid.guest(), bid.name(), bid.paddle()),
                HistoryLine.Source.PHONE,
                offer.kind() == BidKind.MAXIMUM ? 0 : offer.cents());
        CompletableFuture<Void> done = new CompletableFuture<>();
        client.host().schedule(WAIT_MS, () -> done.complete(null));
        client.histories()
                .all(HistoryQuery.of(late.auctionId(), late.lot()).seenBy(bid.guest()))
                .thenCompose(page -> mayBeRepeat(page, bid.guest(), offer)
                        ? CompletableFuture.completedFuture(null)
                        : client.histories().reportLate(late))
                .whenComplete((nothing, failure) -> {
                    sale.history().onAttempt(bid.guest());
                    done.complete(null);
                });
        return done;
    }

    /** A stored result has no idempotency keys, so the history has to tell. */
    private static boolean mayBeRepeat(HistoryPage page, Uid guest, GuestOffer offer) {
        if (page.status() != HistoryPage.Status.OVER) {
            return true;
        }
        // An accepted offer would have won, or have driven the price at least as high.
        boolean wouldHaveWon = page.ranking().stream()
                .limit(1)
                .allMatch(high -> !high.bidder().id().equals(guest) && high.amountCents() < offer.cents());
        return !wouldHaveWon && page.dropped() + page.unrecorded() > 0
                || page.lines().stream()
                        .filter(line -> line.bidder().id().equals(guest))
                        .anyMatch(line -> offer.kind() == BidKind.MAXIMUM
                                ? line.kind() == HistoryLine.Kind.MAXIMUM && (line.struck() || !wouldHaveWon)
                                : line.amountCents() == offer.cents());
    }
}
