package org.gavel.protocol.auction;

import org.gavel.protocol.identity.Uid;

/**
 * What an accepted bid, maximum or buy-now does to a lot or item, apart from its end time.
 *
 * @param maximumCents the maximum of the high bidder afterwards, or 0
 * @param loser the bidder whom the command has left outbid, with that bidder's best bid; or {@link RunnerUp#NONE}
 */
public record BidEffect(Standing before, Standing after, long maximumCents, RunnerUp loser) {
    /** Returns false if the command has only changed the high bidder's maximum. */
    public boolean placesBid() {
        return after.bids() > before.bids();
    }

    /** Returns true if the command has made its sender the high bidder, or raised the sender's winning bid. */
    public boolean isWonBy(Uid sender) {
        return placesBid() && after.leader().equals(sender);
    }

    /** Returns true if the high bidder is winning only because that bidder's maximum came first. */
    boolean isTie() {
        return loser.amountCents() == after.priceCents();
    }

    /** Returns the bid that everybody sees under the sender's name, or 0 if none was placed. */
    long amountCentsOf(Uid sender) {
        return isWonBy(sender) ? after.priceCents() : loser.amountCents();
    }

    /** Returns the details of the outcome, which name the losing bid if the command has placed two. */
    BidDetails details(BidKind kind, Participant sender, Bidders bidders) {
        if (after.bids() - before.bids() < 2) {
            return BidDetails.of(kind);
        }
        boolean automatic = !loser.bidder().equals(sender.uid());
        Participant outbid = bidders.of(loser.bidder()); // It is null for a bidder who has left.
        return new BidDetails(
                false,
                false,
                new PlacedBid(
                        loser.bidder().toString(),
                        automatic ? before.leaderName() : sender.name(),
                        outbid == null ? 0 : outbid.paddle(),
                        loser.amountCents(),
                        automatic),
                null,
                0);
    }
}
