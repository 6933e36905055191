package org.gavel.node.verification.linearizability;

import com.google.gson.JsonObject;
import org.gavel.node.verification.prices.ReferencePrices;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.MalformedException;

/**
 * What an auction was started with, as far as the rules need it.
 *
 * @param startPriceCents the least first bid
 * @param incrementCents  by how much each further bid must exceed the price, 1 or more
 * @param reserveCents    below this it is not sold; null: none
 * @param seller          who may not bid; NOBODY: not known, everybody may
 * @param buyNowCents     the buy-now price, or null for none
 */
public record Terms(long startPriceCents, long incrementCents, Long reserveCents, Uid seller, Long buyNowCents) {
    /** The field by which a bidder's history says that there is a reserve, whose amount only the seller knows. */
    static final String RESERVE_HIDDEN = "reserveHidden";

    /** Of an auction whose reserve and seller are not known. */
    public static Terms of(long startPriceCents, long incrementCents) {
        return new Terms(startPriceCents, incrementCents, null, Uid.NOBODY, null);
    }

    Terms withoutReserve() {
        return new Terms(startPriceCents, incrementCents, null, seller, buyNowCents);
    }

    ReferencePrices prices() {
        return new ReferencePrices(reserveCents == null ? 0 : reserveCents, buyNowCents == null ? 0 : buyNowCents, price -> incrementCents);
    }

    JsonObject toJson() {
        return Json.object("startPriceCents", startPriceCents, "incrementCents", incrementCents, "reserveCents", reserveCents, "seller", seller.isNobody() ? null : seller.toString(),
            "buyNowCents", buyNowCents);
    }

    /** What is missing is no rule: any first bid will do, and any higher one. */
    static Terms of(HistoryValue in) throws MalformedException {
        Terms terms = new Terms(in.centsOr("startPrice", 0L), in.centsOr("increment", 1L), in.centsOr("reserve", null), in.party("seller"), in.centsOr("buyNow", null));
        if (terms.startPriceCents < 0 || terms.incrementCents < 1) {
            throw new MalformedException("the start price must be at least 0 and the increment at least 1 cent");
        }
        return terms;
    }
}
