package org.gavel.protocol.client.relay;

import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.relay.FirstAnswer;

/**
 * The answer to a relayed bid.
 *
 * @param seq the place in the auction's order at which the bid was first applied; 0 if the rules have not judged it,
 *     because the guest is blocked, the key was used for another request, or the auction is over
 * @param reason why the bid was not accepted, or null
 * @param reasonCode the stable code of the reason, or null
 * @param repeated true if this is the answer to an earlier submission with the same key
 */
public record RelayAnswer(
        long seq, long priceCents, long minimumCents, String reason, String reasonCode, boolean repeated) {
    public static RelayAnswer of(FirstAnswer first, boolean repeated) {
        return new RelayAnswer(
                first.seq(),
                first.priceCents(),
                first.minimumCents(),
                first.accepted() ? null : first.why().sentence(),
                first.accepted() ? null : first.why().code(),
                repeated);
    }

    public static RelayAnswer unjudged(Reason why) {
        return new RelayAnswer(0, 0, 0, why.sentence(), why.code(), false);
    }

    public RelayAnswer asRepeat() {
        return new RelayAnswer(seq, priceCents, minimumCents, reason, reasonCode, seq != 0);
    }

    public boolean accepted() {
        return reason == null;
    }

    /** Returns true if the bid was not accepted for this reason. */
    public boolean hasReason(ReasonCode code) {
        return code.code().equals(reasonCode);
    }
}
