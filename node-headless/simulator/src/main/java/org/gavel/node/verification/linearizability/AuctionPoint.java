package org.gavel.node.verification.linearizability;

import java.util.Set;
import org.gavel.node.verification.prices.Lead;
import org.gavel.protocol.identity.Uid;

/**
 * Where a sequential auction stands at one place of an order.
 *
 * @param lead       the price and the high bidder
 * @param over       nothing is accepted any more
 * @param lastSeq    highest number of an answer so far, where numbers are judged, else 0
 * @param present    who takes part, of those whose leave was answered; of others nobody asks
 */
record AuctionPoint(Lead lead, boolean over, long lastSeq, Set<Uid> present) {
    AuctionPoint withSeq(long seq) {
        return new AuctionPoint(lead, over, seq, present);
    }

    AuctionPoint withPresent(Set<Uid> nowPresent) {
        return new AuctionPoint(lead, over, lastSeq, nowPresent);
    }
}
