package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * What an auction of one item knows about its highest bid, in addition to the {@link Standing}.
 *
 * @param maximumCents the high bidder's maximum, which nobody else may be shown; or 0
 * @param tied true if a later bid of another bidder equals the price
 * @param bought true if the bid was a buy-now
 */
public record HighBid(long maximumCents, boolean tied, boolean bought) {
    /** Describes a plain bid, or an auction without bids. */
    public static final HighBid PLAIN = new HighBid(0, false, false);

    /** The name under which snapshots hold a maximum, for an item and for a lot. */
    public static final String MAXIMUM_FIELD = "maximumCents";

    public HighBid after(BidKind kind, BidEffect effect) {
        if (kind == BidKind.BID && effect.maximumCents() == 0) {
            return PLAIN; // The hot path allocates nothing here. Only a maximum can cause a tie.
        }
        return new HighBid(effect.maximumCents(), effect.placesBid() ? effect.isTie() : tied, kind == BidKind.BUY_NOW);
    }

    public HighBid withoutMaximum() {
        return new HighBid(0, tied, bought);
    }

    /** Returns the details of the outcome that closes the auction. */
    public BidDetails details() {
        return new BidDetails(bought, tied, null, null, 0);
    }

    public JsonObject addTo(JsonObject snapshot) {
        return Json.add(
                snapshot,
                MAXIMUM_FIELD,
                maximumCents == 0 ? null : maximumCents,
                BidDetails.TIED_FIELD,
                tied ? true : null,
                BidDetails.BUY_NOW_FIELD,
                bought ? true : null);
    }

    public static HighBid fromJson(JsonFields snapshot) throws MalformedException {
        return new HighBid(
                snapshot.numberOr(MAXIMUM_FIELD, 0L),
                snapshot.flagOr(BidDetails.TIED_FIELD, false),
                snapshot.flagOr(BidDetails.BUY_NOW_FIELD, false));
    }
}
