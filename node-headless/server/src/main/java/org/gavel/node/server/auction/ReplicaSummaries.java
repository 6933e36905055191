package org.gavel.node.server.auction;

import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.client.requests.ReplicaSummary;
import org.gavel.protocol.messages.LogTail;
import org.gavel.protocol.replication.ReplicatedGroup;

/** Describes a replica to an operator who considers continuing the auction from it. */
final class ReplicaSummaries {
    private ReplicaSummaries() {}

    static ReplicaSummary of(AuctionReplica replica, ReplicaSummary.Quorum quorum) {
        ReplicatedGroup log = replica.log();
        ReportedOutcome[] lastBid = {null};
        AuctionState state = replica.stateWithUncommitted(outcome -> {
            if (isAcceptedBid(outcome)) {
                lastBid[0] = ReportedOutcome.of(outcome);
            }
        });
        LogTail.Bid stored = replica.tail().lastBid();
        boolean mayRevealMaximum = stored != null && stored.amountCents() == 0;
        for (long index = log.committedIndex(); lastBid[0] == null && index >= log.firstIndex(); index--) {
            if (isAcceptedBid(log.outcome(index))) {
                lastBid[0] = ReportedOutcome.of(log.outcome(index));
            }
        }
        Item item = (state.terms() == null ? replica.terms() : state.terms()).item();
        return new ReplicaSummary(
                replica.auctionId(),
                item.title(),
                quorum,
                log.lastEpoch(),
                log.lastIndex(),
                state.standing().bids(),
                lastBid[0] == null
                                || mayRevealMaximum
                                || state.history().hasStruck(lastBid[0].lot(), SurvivingReplica.centsOf(lastBid[0]))
                        ? null
                        : lastBid[0].json(),
                item.sale() == null ? "" : item.sale().currency());
    }

    private static boolean isAcceptedBid(byte[] json) {
        ReportedOutcome outcome = ReportedOutcome.of(json);
        return outcome.isBid() && outcome.isAccepted();
    }
}
