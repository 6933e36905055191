package org.gavel.protocol.auction.relay;

import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.RelayedBid;

/**
 * What an auction answered when it first applied a {@link RelayedBid}. Every repeat gets this answer.
 *
 * @param key the hash of the idempotency key
 * @param fingerprint the hash of the request
 * @param seq the bid's place in the auction's order
 * @param priceCents the price after the bid
 * @param minimumCents the minimum next bid
 * @param why why the bid was rejected; {@link Reason#NONE} if it was accepted
 */
public record FirstAnswer(long key, int fingerprint, long seq, long priceCents, long minimumCents, Reason why) {
    /** Returns the answer that this outcome gives to this bid. */
    public static FirstAnswer of(RelayedBid bid, long seq, Outcome outcome) {
        return new FirstAnswer(
                bid.key(),
                bid.fingerprint(),
                seq,
                outcome.standing().priceCents(),
                outcome.standing().minimumCents(),
                outcome.accepted() ? Reason.NONE : outcome.why());
    }

    public boolean accepted() {
        return why.equals(Reason.NONE);
    }

    /** Returns true if the bid asks for the same as the one that got this answer. */
    public boolean isFor(RelayedBid bid) {
        return fingerprint == bid.fingerprint();
    }
}
