package org.gavel.protocol.auction;

import org.gavel.protocol.auction.codec.FlatJsonWriter;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The fields that only maxima, purchases and undo add to an {@link Outcome}.
 *
 * @param buyNow true for a buy-now, and for the close of an item that was bought in that way
 * @param tied true for the close of an item on which a later bid equalled the winning one
 * @param outbid the losing bid if the command has placed two, and otherwise null
 * @param undone what an undo took back, and otherwise null
 * @param count how many an accepted purchase bought at a fixed price, and otherwise 0
 */
public record BidDetails(boolean buyNow, boolean tied, PlacedBid outbid, Undone undone, int count) {
    public static final BidDetails NONE = new BidDetails(false, false, null, null, 0);

    public static final String BUY_NOW_FIELD = "buyNow";
    public static final String TIED_FIELD = "tied";
    public static final String OUTBID_FIELD = "outbid";
    public static final String COUNT_FIELD = "count";

    private static final BidDetails BUY_NOW = new BidDetails(true, false, null, null, 0);

    static BidDetails of(BidKind kind) {
        return kind == BidKind.BUY_NOW ? BUY_NOW : NONE;
    }

    void writeTo(FlatJsonWriter json) {
        if (buyNow) {
            json.field(BUY_NOW_FIELD, true);
        }
        if (tied) {
            json.field(TIED_FIELD, true);
        }
        if (outbid != null) {
            json.field(OUTBID_FIELD, outbid.bidder()).field("outbidName", outbid.name());
            if (outbid.paddle() != 0) {
                json.field("outbidPaddle", outbid.paddle());
            }
            json.field("outbidCents", outbid.amountCents());
        }
        if (undone != null) {
            undone.writeTo(json);
        }
        if (count != 0) {
            json.field(COUNT_FIELD, count);
        }
    }

    static BidDetails fromJson(JsonFields outcome) throws MalformedException {
        PlacedBid outbid = !outcome.has(OUTBID_FIELD)
                ? null
                : new PlacedBid(
                        outcome.uid(OUTBID_FIELD).toString(),
                        outcome.text("outbidName", Participant.NAME_CHARS_MAX),
                        outcome.numberOr("outbidPaddle", 0L).intValue(),
                        outcome.number("outbidCents"),
                        !outcome.uid(OUTBID_FIELD).equals(outcome.uid("by")));
        return new BidDetails(
                outcome.flagOr(BUY_NOW_FIELD, false),
                outcome.flagOr(TIED_FIELD, false),
                outbid,
                Undone.fromJson(outcome),
                outcome.numberOr(COUNT_FIELD, 0L).intValue());
    }
}
