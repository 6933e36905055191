package org.gavel.node.web.view;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.relay.RelayAnswer;
import org.gavel.protocol.money.Currencies;

/** Translates a guest's offer into a relayed bid, and the auction's answer into one for the guest. */
final class GuestBids {
    private GuestBids() {}

    /** Places a bid in a sale that has a view. It throws a {@link GuestRefusal}, or fails with one. */
    static CompletableFuture<BidAnswer> place(
            AuctionClient client, FollowedSale sale, GuestView guest, String lot, GuestOffer offer, String key) {
        LotView known = sale.view()
                .lots()
                .find(lot)
                .orElseThrow(() -> new GuestRefusal(GuestRefusal.Kind.UNKNOWN_LOT, "this sale has no such lot"));
        RelayedBid bid = new RelayedBid(
                guest.uid(),
                Participant.shortened(guest.name()),
                guest.paddle(),
                RelayedBid.hashOf(key),
                offer.kind(),
                known.lot(),
                offer.cents(),
                offer.count());
        if (!sale.isRepeat(bid)) {
            Currencies.objection(offer.currency(), sale.view().currency()).ifPresent(message -> {
                throw new GuestRefusal(GuestRefusal.Kind.WRONG_CURRENCY, message);
            });
        }
        if (offer.onlyRepeat() && !sale.isRepeat(bid)) {
            throw notArrived(sale.view());
        }
        if (guest.blocked() && !sale.isRepeat(bid)) {
            sale.reportBlocked(bid);
            throw new GuestRefusal(
                    GuestRefusal.Kind.BLOCKED, ReasonCode.GUEST_BLOCKED.with().sentence());
        }
        return sale.bid(bid)
                .thenCompose(answer -> answer.hasReason(ReasonCode.AUCTION_OVER)
                        ? LateAttempts.report(client, sale, bid, offer).thenApply(reported -> answer)
                        : CompletableFuture.completedFuture(answer))
                .thenApply(answer -> answer(sale.ownLots(), bid, answer));
    }

    private static RuntimeException notArrived(SaleView sale) {
        if (sale.state().equals(SalePhase.FINISHED.word())) {
            return new GuestRefusal(
                    GuestRefusal.Kind.SALE_OVER,
                    ReasonCode.AUCTION_OVER.with(sale.saleId()).sentence());
        }
        return sale.connected()
                ? new GuestRefusal(
                        GuestRefusal.Kind.UNKNOWN_BID, "this bid has not arrived; leave onlyRepeat out to place it")
                : new NoAnswerException("no answer from " + sale.saleId());
    }

    private static BidAnswer answer(OwnLots own, RelayedBid bid, RelayAnswer answer) {
        if (answer.hasReason(ReasonCode.GUEST_BLOCKED)) {
            throw new GuestRefusal(GuestRefusal.Kind.BLOCKED, answer.reason());
        }
        if (answer.hasReason(ReasonCode.KEY_REUSED)) {
            throw new GuestRefusal(GuestRefusal.Kind.KEY_REUSED, answer.reason());
        }
        if (answer.hasReason(ReasonCode.AUCTION_OVER)) {
            throw new GuestRefusal(GuestRefusal.Kind.SALE_OVER, answer.reason());
        }
        if (answer.hasReason(ReasonCode.UNKNOWN_GUEST)) {
            throw new NoAnswerException(answer.reason());
        }
        long maximumCents = own.maximumCents(bid.guest(), bid.lot());
        return new BidAnswer(
                answer.accepted() ? "accepted" : "rejected",
                answer.seq(),
                answer.priceCents(),
                answer.minimumCents(),
                answer.reason(),
                answer.reasonCode(),
                own.isWinning(bid.guest(), bid.lot()),
                maximumCents == 0 ? null : maximumCents,
                answer.repeated());
    }
}
