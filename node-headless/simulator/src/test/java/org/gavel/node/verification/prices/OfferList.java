package org.gavel.node.verification.prices;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.identity.Uid;

/**
 * Models maximum bids without a running price or high bidder. It keeps only the accepted offers, and derives everything
 * from them by ranking all bidders, as a second-price auction does. An undo deletes an offer from the list.
 *
 * @param reserveCents the reserve, or 0 for none
 * @param buyNowCents the buy-now price, or 0 for none
 */
record OfferList(long startCents, long reserveCents, long buyNowCents, LongUnaryOperator step, List<Offer> offers) {
    /** Is one accepted command. */
    record Offer(Uid bidder, BidKind kind, long cents) {}

    private OfferList of(List<Offer> others) {
        return new OfferList(startCents, reserveCents, buyNowCents, step, List.copyOf(others));
    }

    private OfferList first(int count) {
        return of(offers.subList(0, count));
    }

    OfferList plus(Offer offer) {
        List<Offer> more = new ArrayList<>(offers);
        more.add(offer);
        return of(more);
    }

    /** Returns the most that a bidder has agreed to pay, or 0. */
    long ceiling(Uid bidder) {
        long ceiling = 0;
        for (Offer offer : offers) {
            if (offer.bidder.equals(bidder)) {
                ceiling = offer.kind == BidKind.BID ? Math.max(ceiling, offer.cents) : offer.cents;
            }
        }
        return ceiling;
    }

    /** Returns the number of offers since which the bidder has been willing to pay the present ceiling. */
    private int since(Uid bidder) {
        int count = offers.size();
        while (first(count - 1).ceiling(bidder) >= ceiling(bidder)) {
            count--;
        }
        return count;
    }

    private List<Uid> ranking() {
        return offers.stream()
                .map(Offer::bidder)
                .distinct()
                .sorted(Comparator.comparingLong(this::ceiling).reversed().thenComparingInt(this::since))
                .toList();
    }

    boolean isBought() {
        return !offers.isEmpty() && last().kind == BidKind.BUY_NOW;
    }

    private Offer last() {
        return offers.get(offers.size() - 1);
    }

    Uid winner() {
        return offers.isEmpty()
                ? Uid.NOBODY
                : isBought() ? last().bidder : ranking().get(0);
    }

    /** Returns the most that was ever needed to be winning. */
    long priceCents() {
        long price = startCents;
        for (int count = 1; count <= offers.size(); count++) {
            price = Math.max(price, first(count).neededAfterTheLastOffer());
        }
        return price;
    }

    private long neededAfterTheLastOffer() {
        if (isBought() || last().kind == BidKind.BID && last().bidder.equals(winner())) {
            return last().cents;
        }
        List<Uid> ranking = ranking();
        long top = ceiling(ranking.get(0));
        boolean contest = ranking.size() > 1
                && !last().bidder.equals(first(offers.size() - 1).winner());
        long second = contest ? ceiling(ranking.get(1)) : 0;
        long needed = contest ? Math.min(top, second + step.applyAsLong(second)) : 1;
        return top >= reserveCents ? Math.max(needed, reserveCents) : needed;
    }

    long minimumCents() {
        return offers.isEmpty() ? Math.max(1, startCents) : priceCents() + step.applyAsLong(priceCents());
    }

    boolean isReserveMet() {
        return !offers.isEmpty() && priceCents() >= reserveCents;
    }

    boolean accepts(Offer offer) {
        if (offer.kind == BidKind.BUY_NOW) {
            return buyNowCents > 0 && offer.cents == buyNowCents && !isReserveMet();
        }
        boolean own = offer.kind == BidKind.MAXIMUM && offer.bidder.equals(winner());
        return !isBought() && offer.cents >= (own ? priceCents() : minimumCents());
    }

    /** Returns true if onlookers can tell the two lists apart. */
    boolean looksLike(OfferList other) {
        return priceCents() == other.priceCents() && winner().equals(other.winner());
    }

    /** Deletes the last offer that onlookers saw. Only the winner's changes to the maximum can follow it. */
    OfferList undone() {
        int kept = offers.size() - 1;
        while (first(kept).looksLike(this)) {
            kept--;
        }
        OfferList before = first(kept);
        Uid winner = winner();
        if (!before.winner().equals(winner)) {
            return before;
        }
        boolean own = offers.get(kept).bidder.equals(winner);
        long ceiling = own ? Math.min(before.ceiling(winner), ceiling(winner)) : ceiling(winner);
        return before.plus(new Offer(winner, BidKind.MAXIMUM, ceiling));
    }
}
