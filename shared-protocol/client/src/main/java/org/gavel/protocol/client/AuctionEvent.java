package org.gavel.protocol.client;

import org.gavel.protocol.auction.SaleAction;

/**
 * One event of an auction's total order, as participants see it.
 *
 * @param seq its number in the total order; the numbers have no gaps, apart from the {@link #hidden} entries
 * @param timeMs the auction's time
 * @param outcome all that is known of the event, which for a snapshot is the auction's state
 * @param own true if it came from this very session
 */
public record AuctionEvent(
        String auctionId, long seq, long timeMs, ReportedOutcome outcome, boolean own, EventKind kind) {
    /** Creates the event of a log entry. */
    public static AuctionEvent of(String auctionId, long seq, long timeMs, ReportedOutcome outcome, boolean own) {
        EventKind kind =
                switch (outcome.kind()) {
                    case BID -> EventKind.BID;
                    case OPEN -> outcome.isAccepted() ? EventKind.OPENED : EventKind.OTHER;
                    case JOIN -> EventKind.JOINED;
                    case LEAVE -> EventKind.LEFT;
                    // A sale rejects an unknown command under the name that its sender chose, which may be that of an
                    // event.
                    case CLOSED, CANCELLED -> outcome.isRejected() ? EventKind.OTHER : EventKind.CLOSED;
                    default -> EventKind.OTHER;
                };
        return new AuctionEvent(auctionId, seq, timeMs, outcome, own, kind);
    }

    /** Returns the event's name in JSON and in messages. Programs test its {@link #kind} and its {@link #action}. */
    public String type() {
        return kind == EventKind.OTHER ? outcome.typeWord() : kind.word();
    }

    /** Returns the step of a sale that this event announces or rejects, or {@link SaleAction#UNKNOWN} if it is none. */
    public SaleAction action() {
        return SaleAction.of(type());
    }

    /**
     * Returns true for the entries that take a number and say nothing to a bidder. A maximum that places no bid
     * concerns only its sender, who gets the answer. The end of a blocked guest's maxima would tell the others that
     * there were some.
     */
    public boolean hidden() {
        return kind == EventKind.OTHER
                && switch (outcome.kind()) {
                    case BUY_NOW, GO_ON -> false;
                    case OTHER -> type().isEmpty() || outcome.isRejected() && action() == SaleAction.UNKNOWN;
                    // An attempt to close before the end, or twice, is void. An accepted early end has the outcome
                    // CLOSED.
                    default -> true;
                };
    }

    @Override
    public String toString() {
        return seq + " " + type() + " " + outcome;
    }
}
