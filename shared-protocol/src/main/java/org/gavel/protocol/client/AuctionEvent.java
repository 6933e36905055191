package org.gavel.protocol.client;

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
    /** An event whose type is its outcome's. */
    public static AuctionEvent of(String auctionId, long seq, long timeMs, Outcome outcome, boolean own) {
        return new AuctionEvent(auctionId, seq, timeMs, outcome, own, null);
    }

    @Override
    public String type() {
        if (type != null) {
            return type;
        }
        if (outcome.isBid()) {
            return "bid";
        }
        return switch (outcome.type()) {
            case "open" -> outcome.result().equals("accepted") ? "opened" : "";
            case "join" -> "joined";
            case "leave" -> "left";
            case "closed", "cancelled" -> "closed";
            // An attempt to close before the end, or twice, is void.
            case "close", "cancel", "unknown" -> "";
            default -> outcome.type();
        };
    }

    /**
     * True for the entries that take a number and say nothing to a bidder. A maximum that places no bid concerns only its sender, who gets the answer.
     * The end of a blocked guest's maxima would tell the others that there were some.
     */
    public boolean hidden() {
        return !outcome.isBid() && switch (type()) {
            case "", "config", "empty", "maximum", "end-maximums", "relay", "unreadable" -> true;
            default -> false;
        };
    }

    @Override
    public String toString() {
        return seq + " " + type() + " " + outcome;
    }
}
