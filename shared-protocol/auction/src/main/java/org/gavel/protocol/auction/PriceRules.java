package org.gavel.protocol.auction;

import java.util.Optional;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;

/**
 * Decides what a bid, a maximum or a buy-now does to the price of one lot or item (rules.md). Its functions are pure.
 * Only the high bidder has a maximum, because every other one has been outbid.
 *
 * @param reserveCents the reserve, or 0
 * @param buyNowCents the buy-now price, or 0
 * @param incrementCents the increment, or 0 to take it from {@code steps}
 * @param live true in a live sale, where the auctioneer takes plain bids only
 */
public record PriceRules(long reserveCents, long buyNowCents, long incrementCents, Steps steps, boolean live) {
    /** Returns the rules for an auction of one item. */
    public static PriceRules of(Item item) {
        return new PriceRules(
                item.reserveCents() == null ? 0 : item.reserveCents(),
                item.buyNowCents() == null ? 0 : item.buyNowCents(),
                item.incrementCents(),
                Steps.USUAL,
                false);
    }

    /** Returns the rules for a lot of a sale. */
    public static PriceRules of(SaleLot lot, SaleTerms terms) {
        return new PriceRules(
                lot.reserveCents(),
                lot.buyNowCents(),
                lot.incrementCents(),
                terms.steps(),
                terms.way() == SaleWay.LIVE);
    }

    /**
     * Returns what is wrong with a buy-now price, or an empty result if it suits the other prices.
     *
     * @param reserveCents the reserve, or 0
     */
    public static Optional<ItemFault.BuyNowTooLow> checkBuyNow(
            long buyNowCents, long startPriceCents, long reserveCents) {
        long leastCents = Math.max(startPriceCents, reserveCents);
        return buyNowCents >= leastCents
                ? Optional.empty()
                : Optional.of(new ItemFault.BuyNowTooLow(buyNowCents, leastCents, reserveCents > startPriceCents));
    }

    /**
     * Returns the buy-now price if it is still offered, and otherwise 0. The offer lasts until a bid reaches the
     * reserve, or until the first bid if there is no reserve. The caller checks that the lot or item has not ended.
     */
    public long buyNowOffer(long bids, long priceCents) {
        return live || bids > 0 && priceCents >= reserveCents ? 0 : buyNowCents;
    }

    /** Returns the reason for rejecting the amount, or an empty result. The reason never mentions a maximum. */
    public Optional<Reason> check(BidKind kind, Standing standing, Uid bidder, long amountCents) {
        if (kind == BidKind.BID) {
            return AuctionRules.checkAmount(standing, incrementAbove(standing.priceCents()), amountCents);
        }
        if (live) {
            return Optional.of(ReasonCode.PLAIN_BIDS_ONLY.with());
        }
        return Optional.ofNullable(
                kind == BidKind.MAXIMUM
                        ? maximumFault(standing, bidder, amountCents)
                        : buyNowFault(standing, amountCents));
    }

    /** Checks a bid that a clerk has confirmed {@link SaleWord#belowAsking below the asking price}. */
    Optional<Reason> checkBelowAsking(Standing standing, Uid bidder, long amountCents) {
        if (amountCents < 1 || amountCents >= standing.minimumCents() || amountCents > Money.AMOUNT_CENTS_MAX) {
            return check(BidKind.BID, standing, bidder, amountCents);
        }
        return standing.bids() > 0 && amountCents <= standing.priceCents()
                ? Optional.of(ReasonCode.NOT_ABOVE_HIGH_BID.with(amountCents, standing.priceCents()))
                : Optional.empty();
    }

    private static Reason maximumFault(Standing standing, Uid bidder, long amountCents) {
        if (amountCents > Money.AMOUNT_CENTS_MAX) {
            return ReasonCode.AMOUNT_TOO_LARGE.with(Money.AMOUNT_CENTS_MAX, standing.minimumCents());
        }
        if (bidder.equals(standing.leader())) {
            return amountCents < standing.priceCents()
                    ? ReasonCode.MAXIMUM_BELOW_PRICE.with(standing.priceCents())
                    : null;
        }
        return amountCents < standing.minimumCents() ? ReasonCode.MAXIMUM_TOO_LOW.with(standing.minimumCents()) : null;
    }

    private Reason buyNowFault(Standing standing, long amountCents) {
        if (buyNowCents == 0) {
            return ReasonCode.NO_BUY_NOW.with(standing.minimumCents());
        }
        if (buyNowOffer(standing.bids(), standing.priceCents()) == 0) {
            return ReasonCode.BUY_NOW_OVER.with(standing.minimumCents());
        }
        return amountCents == buyNowCents ? null : ReasonCode.BUY_NOW_DIFFERS.with(amountCents, buyNowCents);
    }

    /**
     * Returns the effect of a command that {@link #check} allows. It leaves the end time to the caller.
     *
     * @param maximumCents the high bidder's maximum, or 0
     */
    public BidEffect place(BidKind kind, Standing standing, long maximumCents, Participant bidder, long amountCents) {
        if (standing.bids() == 0 || bidder.uid().equals(standing.leader())) {
            return unopposed(kind, standing, maximumCents, bidder, amountCents);
        }
        // A maximum does not answer a buy-now. It is below the reserve, or the offer would have ended.
        long limitCents =
                kind == BidKind.BUY_NOW ? standing.priceCents() : Math.max(maximumCents, standing.priceCents());
        if (amountCents <= limitCents) {
            Standing challenged = raised(standing, bidder.uid(), bidder.name(), amountCents);
            Standing defended =
                    raised(challenged, standing.leader(), standing.leaderName(), reply(amountCents, limitCents));
            return new BidEffect(standing, defended, maximumCents, new RunnerUp(bidder.uid(), amountCents));
        }
        Standing exhausted = limitCents > standing.priceCents()
                ? raised(standing, standing.leader(), standing.leaderName(), limitCents)
                : standing;
        boolean automatic = kind == BidKind.MAXIMUM;
        long priceCents = automatic ? reply(limitCents, amountCents) : amountCents;
        return new BidEffect(
                standing,
                raised(exhausted, bidder.uid(), bidder.name(), priceCents),
                automatic ? amountCents : 0,
                new RunnerUp(standing.leader(), limitCents));
    }

    /** Returns the effect of a higher maximum on the high bidder's own bill, which takes the lead without a contest. */
    public BidEffect takeOver(Standing standing, Participant bidder, long maximumCents) {
        Standing led =
                raised(standing, bidder.uid(), bidder.name(), atLeastReserve(standing.priceCents(), maximumCents));
        return new BidEffect(standing, led, maximumCents, RunnerUp.NONE);
    }

    /** Handles the first bid, and a further command of the high bidder. */
    private BidEffect unopposed(
            BidKind kind, Standing standing, long maximumCents, Participant bidder, long amountCents) {
        if (kind != BidKind.MAXIMUM) {
            Standing led = raised(standing, bidder.uid(), bidder.name(), amountCents);
            return new BidEffect(standing, led, maximumCents >= amountCents ? maximumCents : 0, RunnerUp.NONE);
        }
        boolean first = standing.bids() == 0;
        long priceCents = atLeastReserve(first ? standing.minimumCents() : standing.priceCents(), amountCents);
        Standing led = first || priceCents > standing.priceCents()
                ? raised(standing, bidder.uid(), bidder.name(), priceCents)
                : standing;
        return new BidEffect(standing, led, amountCents, RunnerUp.NONE);
    }

    /** Returns the standing with its price at the reserve, if a maximum reaches a reserve that was changed. */
    public Standing liftedToReserve(Standing standing, long maximumCents) {
        return liftedTo(standing, atLeastReserve(standing.priceCents(), maximumCents));
    }

    /** Returns the standing after the high bidder's maximum has bid this price, unless that is the price already. */
    public Standing liftedTo(Standing standing, long priceCents) {
        return priceCents == standing.priceCents()
                ? standing
                : raised(standing, standing.leader(), standing.leaderName(), priceCents);
    }

    /** Returns the price at which a clerk sells below the reserve: the high bidder's maximum, up to the reserve. */
    public long acceptCents(long priceCents, long maximumCents) {
        return Math.max(priceCents, Math.min(maximumCents, reserveCents));
    }

    /** Returns the standing of a lot of which only the high bid is known. */
    public Standing standingAt(long priceCents, Uid bidder) {
        return raised(Standing.NONE, bidder, "", priceCents);
    }

    /** Returns true if the lot would be sold at this standing. */
    public boolean isReserveMet(Standing standing) {
        return standing.bids() > 0 && standing.priceCents() >= reserveCents;
    }

    /** Returns what a maximum bids against the best bid of a rival. */
    private long reply(long rivalCents, long maximumCents) {
        return atLeastReserve(Math.min(maximumCents, rivalCents + incrementAbove(rivalCents)), maximumCents);
    }

    private long atLeastReserve(long priceCents, long maximumCents) {
        return maximumCents >= reserveCents ? Math.max(priceCents, reserveCents) : priceCents;
    }

    private Standing raised(Standing standing, Uid bidder, String name, long priceCents) {
        return standing.withBid(priceCents, bidder, name, incrementAbove(priceCents), standing.endsAtMs());
    }

    private long incrementAbove(long priceCents) {
        return incrementCents > 0 ? incrementCents : steps.above(priceCents);
    }
}
