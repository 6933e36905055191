package org.gavel.node.verification.linearizability;

import org.gavel.protocol.identity.Uid;

/**
 * One operation of one client on one auction, from its call to its answer.
 *
 * @param process     whose operations never overlap, as the history names it
 * @param op          what was asked
 * @param client      by whom
 * @param amountCents of a bid, else 0
 * @param answer      what the client was told; null: never told, it may have taken effect or not
 * @param invokedAt   place of its call in the history, the line's number from 1; 0: before all
 * @param returnedAt  place of its answer; {@link #NEVER} without one
 * @param sale        what it says beside to a sale of many lots; else null
 */
record Operation(String process, Op op, Uid client, long amountCents, Answer answer, int invokedAt, int returnedAt, SaleArguments sale) {
    static final int NEVER = Integer.MAX_VALUE;

    /** The same by another client. */
    Operation by(Uid other) {
        return new Operation(process, op, other, amountCents, answer, invokedAt, returnedAt, sale);
    }

    /** The auctioneer's own: the end of the auction's time. */
    static Operation end() {
        return new Operation("", Op.END, Uid.NOBODY, 0, null, 0, NEVER, null);
    }

    boolean isAnswered() {
        return answer != null;
    }

    /** Its answer claims a place in the order. */
    boolean hasNumber() {
        return isAnswered() && op != Op.RESULT && answer.seq() > 0;
    }

    boolean isAcceptedBid() {
        return op == Op.BID && isAnswered() && answer.accepted();
    }

    /** A bid that was accepted, or of which nobody knows. */
    boolean mayBeAccepted() {
        return op == Op.BID && (!isAnswered() || answer.accepted());
    }

    /** The price that was certainly reached when the answer came, as far as it tells; else {@link Answer#ABSENT}. */
    long reachedCents() {
        return !isAnswered() ? Answer.ABSENT : isAcceptedBid() ? amountCents : answer.priceCents();
    }

    /** As it was known at an earlier place of the history. */
    Operation asOf(int line) {
        return returnedAt <= line ? this : new Operation(process, op, client, amountCents, null, invokedAt, NEVER, sale);
    }
}
