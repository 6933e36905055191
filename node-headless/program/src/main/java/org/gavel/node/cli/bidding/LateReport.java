package org.gavel.node.cli.bidding;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleInfo;

/** Adds a bid that came after the end of the whole auction to its history. */
final class LateReport {
    /** The bidder has the answer already, so the command does not wait long. */
    private static final long WAIT_MS = 2_000;

    /** An auction that has ended rejects bids for these reasons, and does not record them. */
    private static final List<ReasonCode> REASONS = List.of(
            ReasonCode.AUCTION_OVER,
            ReasonCode.BID_NOT_TAKEN,
            ReasonCode.ALREADY_CLOSED,
            ReasonCode.CLOSED,
            ReasonCode.CLOSED_UNSOLD);

    private LateReport() {}

    /** Reports a rejected bid if the auction's end is the reason. The future never fails. */
    static CompletableFuture<Void> send(
            AuctionHouse house, String auctionId, String name, SaleWord bid, BidResult rejection) {
        if (bid.amountCents() == 0
                || REASONS.stream().noneMatch(reason -> reason.code().equals(rejection.reasonCode()))) {
            return CompletableFuture.completedFuture(null);
        }
        Person bidder = new Person(house.bidderId(), name, 0);
        long cents = bid.bidKind() == BidKind.MAXIMUM ? 0 : bid.amountCents();
        CompletableFuture<LateBid> late = bid.lot().isEmpty()
                ? CompletableFuture.completedFuture(
                        new LateBid(auctionId, "", bidder, HistoryLine.Source.CLIENT, cents))
                : house.sale(auctionId)
                        .thenApply(sale -> new LateBid(
                                auctionId,
                                sale.lotNumber(bid.lot()),
                                withPaddle(bidder, sale),
                                HistoryLine.Source.CLIENT,
                                cents));
        return late.thenCompose(house.histories()::reportLate)
                .completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> null);
    }

    private static Person withPaddle(Person bidder, SaleInfo sale) {
        return sale.bidders().stream()
                .filter(one -> one.uid().equals(sale.you()))
                .findFirst()
                .map(one -> new Person(bidder.id(), one.name(), one.paddle()))
                .orElse(bidder);
    }
}
