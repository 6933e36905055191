package org.gavel.protocol.monitor;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.util.function.LongFunction;
import org.gavel.protocol.trace.TraceEvent;

/**
 * What an auctioneer's trace says about an entry that it has committed.
 *
 * @param bid the bid that the entry holds, or null
 * @param highBid the highest bid after the entry, or null
 * @param effect what else the entry has done, or null
 */
public record TracedCommit(Bid bid, HighBid highBid, Effect effect) {
    private static final Gson GSON = new Gson();
    private static final TracedCommit NOTHING = new TracedCommit(null, null, null);

    /** What an entry that is no bid has done. Recordings store these names. */
    public enum Effect {
        JOIN,
        LEAVE,
        END
    }

    /** A bid and its result. */
    public record Bid(long amountCents, boolean accepted) {}

    /** The high bidder's name and the price. */
    public record HighBid(String name, long priceCents) {}

    /** Reads the details of an event. One that is no commit, or is unreadable, has neither a bid nor a high bid. */
    public static TracedCommit of(TraceEvent event) {
        try {
            return event.entry() == null || event.entry().details() == null
                    ? NOTHING
                    : GSON.fromJson(event.entry().details(), TracedCommit.class);
        } catch (JsonParseException | NumberFormatException e) {
            return NOTHING;
        }
    }

    public TraceEvent.Entry at(long index) {
        return new TraceEvent.Entry(
                index, equals(NOTHING) ? null : GSON.toJsonTree(this).getAsJsonObject());
    }

    /** Returns the sentence of this commit, with its amounts written by {@code money}. */
    public String sentence(long index, LongFunction<String> money) {
        return "committed entry " + index
                + (bid == null
                        ? ""
                        : " (bid of " + money.apply(bid.amountCents) + (bid.accepted ? " accepted)" : " rejected)"))
                + (highBid == null ? "" : "; " + highBid.name + " is winning at " + money.apply(highBid.priceCents));
    }
}
