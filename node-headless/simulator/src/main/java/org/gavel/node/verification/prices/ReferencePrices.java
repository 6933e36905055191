package org.gavel.node.verification.prices;

import java.util.function.LongUnaryOperator;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;

/**
 * Computes what a bid, a maximum or a buy-now does to an open lot or item.
 *
 * @param reserveCents the reserve, or 0 for none
 * @param buyNowCents the buy-now price, or 0 for none
 * @param incrementAt gives the increment at a price
 */
public record ReferencePrices(long reserveCents, long buyNowCents, LongUnaryOperator incrementAt) {
    public boolean isReserveMet(Lead at) {
        return at.bids() > 0 && at.priceCents() >= reserveCents;
    }

    /** Returns what the command leads to, or null if its amount is not acceptable. */
    public Move apply(Lead at, BidKind kind, Uid sender, long cents) {
        if (!accepts(at, kind, sender, cents)) {
            return null;
        }
        boolean rival = at.bids() > 0 && !sender.equals(at.bidder());
        if (kind == BidKind.BUY_NOW) {
            Lead bought = lead(cents, sender, at.bids() + 1, 0);
            return rival ? new Move(bought, at.bidder(), at.priceCents()) : Move.of(bought);
        }
        if (rival) {
            return contest(at, kind, sender, cents);
        }
        if (kind == BidKind.BID) {
            return Move.of(lead(cents, sender, at.bids() + 1, at.maximumCents() >= cents ? at.maximumCents() : 0));
        }
        return Move.of(
                at.bids() == 0
                        ? lead(lift(at.minimumCents(), cents), sender, 1, cents)
                        : liftedToReserve(at.withMaximum(cents)));
    }

    /** Returns the state after the high bidder's maximum has met the reserve, if it can and has not done so yet. */
    public Lead liftedToReserve(Lead at) {
        long lifted = lift(at.priceCents(), at.limitCents());
        return lifted == at.priceCents() ? at : lead(lifted, at.bidder(), at.bids() + 1, at.maximumCents());
    }

    /** Returns the state in which a clerk's accept sells: a maximum that cannot meet the reserve is bid in full. */
    public Lead accepted(Lead at) {
        boolean belowReserve = at.maximumCents() < reserveCents && at.maximumCents() > at.priceCents();
        return belowReserve ? lead(at.maximumCents(), at.bidder(), at.bids() + 1, 0) : liftedToReserve(at);
    }

    /** Returns the state after a higher maximum from another paddle of the high bidder's bill. */
    public Lead takenOver(Lead at, Uid partner, long maximumCents) {
        return lead(lift(at.priceCents(), maximumCents), partner, at.bids() + 1, maximumCents);
    }

    private boolean accepts(Lead at, BidKind kind, Uid sender, long cents) {
        if (kind == BidKind.BUY_NOW) {
            return buyNowCents > 0 && cents == buyNowCents && !isReserveMet(at);
        }
        boolean ownMaximum = kind == BidKind.MAXIMUM && at.bids() > 0 && sender.equals(at.bidder());
        return cents >= (ownMaximum ? at.priceCents() : at.minimumCents()) && cents <= Money.AMOUNT_CENTS_MAX;
    }

    private Move contest(Lead at, BidKind kind, Uid rival, long cents) {
        long limit = at.limitCents();
        if (cents <= limit) {
            return new Move(lead(reply(cents, limit), at.bidder(), at.bids() + 2, at.maximumCents()), rival, cents);
        }
        long bids = at.bids() + (limit > at.priceCents() ? 2 : 1);
        Lead lead = kind == BidKind.BID ? lead(cents, rival, bids, 0) : lead(reply(limit, cents), rival, bids, cents);
        return new Move(lead, at.bidder(), limit);
    }

    private Lead lead(long priceCents, Uid bidder, long bids, long maximumCents) {
        return new Lead(priceCents, bidder, bids, priceCents + incrementAt.applyAsLong(priceCents), maximumCents);
    }

    private long lift(long priceCents, long maximumCents) {
        return maximumCents >= reserveCents ? Math.max(priceCents, reserveCents) : priceCents;
    }

    private long reply(long bidCents, long maximumCents) {
        return lift(Math.min(maximumCents, bidCents + incrementAt.applyAsLong(bidCents)), maximumCents);
    }
}
