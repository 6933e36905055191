package org.gavel.protocol.client.session;

import org.gavel.protocol.auction.BidDetails;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.ReportedOutcome;

/**
 * What became of a session's bids whose answers can come no more, since the auction's group is gone: its result tells most of it. It names the command that made
 * the highest bid, and each accepted bid is higher than all before it, except the reply of a maximum in a tie.
 */
final class UnansweredBids {
    private final String auctionId;
    private final long session;
    /** The highest that is known to be accepted: a later one of this session that offers no more was rejected. */
    private long acceptedCents;
    /** Number of that one. An earlier one may still be unanswered, if a snapshot stood for it: then nothing follows for that. */
    private long acceptedSequence;

    /** @param session its number, as in the auction's log */
    UnansweredBids(String auctionId, long session) {
        this.auctionId = auctionId;
        this.session = session;
    }

    /** @param amountCents of a plain bid; 0: of another command */
    void answered(long sequence, long amountCents, ReportedOutcome outcome) {
        if (!outcome.isRejected() && amountCents > acceptedCents) {
            accepted(sequence, amountCents);
        }
    }

    private void accepted(long sequence, long amountCents) {
        acceptedSequence = sequence;
        acceptedCents = amountCents;
    }

    /**
     * To be asked in the order of the session.
     *
     * @param kind        of a bid; null: of another command
     * @param closing     the event that ended the auction, or null
     * @return the bid's outcome; null if nobody can tell, as of one that was outbid in any case, or in an auction that was cancelled
     */
    ReportedOutcome judge(long sequence, BidKind kind, long amountCents, AuctionEvent closing) {
        if (kind == null || closing == null || closing.outcome().kind() != EntryKind.CLOSED) {
            return null;
        }
        ReportedOutcome result = closing.outcome();
        if (result.isLedBy(session, sequence)) {
            accepted(sequence, kind == BidKind.BID ? amountCents : 0);
            return accepted(result, kind == BidKind.BID ? amountCents : result.priceCents());
        }
        boolean wouldHaveWon = amountCents > result.priceCents() || amountCents == result.priceCents() && !result.isTied();
        boolean notTaken = switch (kind) {
            case BID -> wouldHaveWon || amountCents <= acceptedCents && sequence > acceptedSequence;
            case MAXIMUM -> result.bids() == 0; // It may have been set and lowered again, which leaves no trace.
            case BUY_NOW -> true;
        };
        return notTaken ? ReportedOutcome.tooLate(ReasonCode.BID_NOT_TAKEN.with(auctionId), result.priceCents()) : null;
    }

    private static ReportedOutcome accepted(ReportedOutcome result, long amountCents) {
        return ReportedOutcome.ofFields("type", "bid", "result", "accepted", "by", result.leader(), "name", result.leaderName(), "amountCents", amountCents,
            "priceCents", result.priceCents(), "leader", result.leader(), "leaderName", result.leaderName(), "bids", result.bids(),
            BidDetails.BUY_NOW_FIELD, result.isBuyNow() ? true : null);
    }
}
