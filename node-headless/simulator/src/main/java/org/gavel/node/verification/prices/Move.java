package org.gavel.node.verification.prices;

import org.gavel.protocol.identity.Uid;

/**
 * Holds what an accepted bid, maximum or buy-now leads to.
 *
 * @param outbid the bidder whom the command leaves outbid, or {@code Uid.NOBODY}
 * @param outbidCents that bidder's last placed bid
 */
public record Move(Lead lead, Uid outbid, long outbidCents) {
    /** Creates a move that outbids nobody. */
    static Move of(Lead lead) {
        return new Move(lead, Uid.NOBODY, 0);
    }
}
