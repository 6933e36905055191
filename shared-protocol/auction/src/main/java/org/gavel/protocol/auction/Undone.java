package org.gavel.protocol.auction;

import java.util.Map;
import java.util.function.LongFunction;
import org.gavel.protocol.auction.codec.FlatJsonWriter;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/**
 * What an undo took back. All participants receive it, so it never holds the amount of a maximum.
 *
 * @param name the name of the bidder concerned, or an empty string if the paddle has none
 * @param paddle that bidder's paddle, or 0 if the lot was passed or has a fixed price
 * @param amountCents the bid, the hammer price or the total of a purchase, and otherwise 0
 */
public record Undone(Kind kind, String name, int paddle, long amountCents) {
    private static final String FIELD = "undone";

    /** The things that can be undone. */
    public enum Kind implements Worded {
        /** A command that placed a bid, together with the automatic reply to it. */
        BID,
        /** A change of the high bidder's maximum that placed no bid. */
        MAXIMUM,
        SOLD,
        PASSED,
        /** A purchase at a fixed price. */
        PURCHASE
    }

    /** @param bidder the bidder concerned, or null if there is none */
    public static Undone of(Kind kind, Participant bidder, long amountCents) {
        return new Undone(kind, bidder == null ? "" : bidder.name(), bidder == null ? 0 : bidder.paddle(), amountCents);
    }

    /** Returns this with the event's name for a paddle that has none in the sale. */
    public Undone withGuestName(Map<Integer, String> guests) {
        return name.isEmpty() ? new Undone(kind, guests.getOrDefault(paddle, ""), paddle, amountCents) : this;
    }

    /** Returns a phrase such as "the bid of 30.00 by Anna (22)". */
    public String describe(LongFunction<String> money) {
        String who = name.isEmpty() ? "paddle " + paddle : name + " (" + paddle + ")";
        return switch (kind) {
            case BID -> "the bid of " + money.apply(amountCents) + " by " + who;
            case MAXIMUM -> "the last change to the maximum of " + who;
            case SOLD ->
                paddle == 0 ? "the closing of the lot" : "the sale to " + who + " for " + money.apply(amountCents);
            // The desk may have corrected the price, so only the ledger knows what is to be refunded.
            case PURCHASE -> "the purchase by " + who;
            case PASSED -> "the decision to pass the lot";
        };
    }

    void writeTo(FlatJsonWriter json) {
        json.field(FIELD, kind.word());
        if (paddle != 0) {
            json.field("undoneName", name).field("undonePaddle", paddle);
        }
        if (amountCents != 0) {
            json.field("undoneCents", amountCents);
        }
    }

    /** Returns null if the outcome does not say what was undone. */
    static Undone fromJson(JsonFields outcome) throws MalformedException {
        return !outcome.has(FIELD)
                ? null
                : new Undone(
                        outcome.word(FIELD, Kind.class),
                        outcome.textOr("undoneName", Participant.NAME_CHARS_MAX, ""),
                        outcome.numberOr("undonePaddle", 0L).intValue(),
                        outcome.numberOr("undoneCents", 0L));
    }
}
