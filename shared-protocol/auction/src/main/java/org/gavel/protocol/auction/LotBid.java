package org.gavel.protocol.auction;

import java.util.Optional;

/**
 * A bid, maximum or buy-now on an open lot. A sale, its replay and the desk all decide it here, so that they cannot
 * differ.
 *
 * @param maximumCents the high bidder's maximum, or 0
 * @param partnerInLead the high bidder's paddle if that is another paddle of this bidder's bill, and otherwise 0
 * @param isBelowAsking see {@link SaleWord#belowAsking}
 */
public record LotBid(
        Standing standing,
        long maximumCents,
        PriceRules prices,
        Participant bidder,
        BidKind kind,
        long amountCents,
        int partnerInLead,
        boolean isBelowAsking) {
    /** Returns the reason for rejecting the amount, or an empty result. */
    public Optional<Reason> check() {
        Optional<Reason> fault = isBelowAsking
                ? prices.checkBelowAsking(standing, bidder.uid(), amountCents)
                : prices.check(kind, standing, bidder.uid(), amountCents);
        // All participants see a rejected plain bid, so its fate must not depend on the secret maximum.
        boolean isNeedless = kind == BidKind.BID || kind == BidKind.MAXIMUM && amountCents <= maximumCents;
        return fault.isEmpty() && partnerInLead != 0 && isNeedless
                ? Optional.of(ReasonCode.SAME_BILL_WINNING.with(partnerInLead))
                : fault;
    }

    /** Returns true for a maximum that takes the lead from the bidder's own bill, without a contest. */
    public boolean takesOver() {
        return kind == BidKind.MAXIMUM && partnerInLead != 0;
    }

    /** Returns the effect of a command that {@link #check} allows. */
    public BidEffect effect() {
        return takesOver()
                ? prices.takeOver(standing, bidder, amountCents)
                : prices.place(kind, standing, maximumCents, bidder, amountCents);
    }
}
