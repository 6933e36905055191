package org.gavel.protocol.client;

import java.util.EnumSet;
import java.util.Set;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.wire.Worded;

/**
 * One event of an auction's total order, as participants see it.
 *
 * @param seq     its number in the total order; gap-free together with what is not shown
 * @param timeMs  auction time
 * @param outcome all that is known of it; for a snapshot its JSON
 * @param own     true if it came from this very session
 * @param type    opened, joined, left, bid, extended, closed; or snapshot, which stands for all numbers up to its own. Null: as the outcome says
 */
public record AuctionEvent(String auctionId, long seq, long timeMs, Outcome outcome, boolean own, String type) {
    private static final Set<EntryKind> HIDDEN = EnumSet.of(EntryKind.CONFIG, EntryKind.EMPTY, EntryKind.MAXIMUM, EntryKind.END_MAXIMUMS, EntryKind.RELAY,
        EntryKind.AMEND, EntryKind.UNREADABLE);

    /** An event whose type is its outcome's. */
    public static AuctionEvent of(String auctionId, long seq, long timeMs, Outcome outcome, boolean own) {
        return new AuctionEvent(auctionId, seq, timeMs, outcome, own, null);
    }

    @Override
    public String type() {
        if (type != null) {
            return type;
        }
        return switch (outcome.kind()) {
            case BID -> EventKind.BID.word();
            case OPEN -> outcome.isAccepted() ? EventKind.OPENED.word() : "";
            case JOIN -> EventKind.JOINED.word();
            case LEAVE -> EventKind.LEFT.word();
            // A sale rejects an unknown command under the name that its sender chose, which may be that of an event.
            case CLOSED, CANCELLED -> outcome.isRejected() ? "" : EventKind.CLOSED.word();
            case OTHER -> outcome.isRejected() && SaleAction.of(outcome.type()) == SaleAction.UNKNOWN ? "" : outcome.type();
            // An attempt to close before the end, or twice, is void. An early end that is accepted has the outcome CLOSED.
            case CLOSE, CANCEL, END_EARLY, UNKNOWN -> "";
            case MAXIMUM, BUY_NOW, GO_ON, END_MAXIMUMS, AMEND, RELAY, CONFIG, EMPTY, UNREADABLE -> outcome.type();
        };
    }

    /** Returns the {@link #type} as a constant. */
    public EventKind kind() {
        return Worded.findOr(EventKind.class, type(), EventKind.OTHER);
    }

    /** Returns the step of a sale that this event announces or rejects, or {@link SaleAction#UNKNOWN} if it is none. */
    public SaleAction action() {
        return SaleAction.of(type());
    }

    /**
     * True for the entries that take a number and say nothing to a bidder. A maximum that places no bid concerns only its sender, who gets the answer.
     * The end of a blocked guest's maxima would tell the others that there were some.
     */
    public boolean hidden() {
        return !outcome.isBid() && (type().isEmpty() || HIDDEN.contains(EntryKind.of(type())));
    }

    @Override
    public String toString() {
        return seq + " " + type() + " " + outcome;
    }
}
