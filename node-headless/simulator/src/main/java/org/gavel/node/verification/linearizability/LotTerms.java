package org.gavel.node.verification.linearizability;

import com.google.gson.JsonObject;
import org.gavel.node.verification.prices.ReferencePrices;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.MalformedException;

/**
 * The terms of one lot, as far as the checker needs them.
 *
 * @param hasSeller whether the lot names a seller, who may not bid; the checker cannot tell which client that is
 */
record LotTerms(Pricing pricing, boolean hasSeller) {
    static JsonObject toJson(SaleLot lot) {
        return Json.object(
                "lot",
                lot.number(),
                "startPriceCents",
                lot.startPriceCents(),
                "incrementCents",
                lot.incrementCents() > 0 ? lot.incrementCents() : null,
                "reserveCents",
                lot.reserveCents() > 0 ? lot.reserveCents() : null,
                "buyNowCents",
                lot.buyNowCents() > 0 ? lot.buyNowCents() : null,
                "fixedPriceCents",
                lot.hasFixedPrice() ? lot.fixedPriceCents() : null,
                "quantity",
                lot.quantity() > 0 ? lot.quantity() : null,
                "seller",
                lot.seller().isEmpty() ? null : lot.seller());
    }

    static LotTerms of(HistoryValue in) throws MalformedException {
        long fixedCents = in.centsOr("fixedPrice", 0L);
        Pricing pricing = fixedCents > 0
                ? new Pricing.Fixed(fixedCents, (int) Math.min(in.numberOr("quantity", 0), Integer.MAX_VALUE))
                : new Pricing.Bidding(
                        in.centsOr("startPrice", 0L),
                        in.centsOr("increment", 0L),
                        in.centsOr("reserve", 0L),
                        in.centsOr("buyNow", 0L));
        return new LotTerms(pricing, in.has("seller"));
    }

    boolean isFixed() {
        return pricing instanceof Pricing.Fixed;
    }

    /** Returns true if this many can be sold in all. */
    boolean holds(long units) {
        return units == 0
                || pricing instanceof Pricing.Fixed offer && (offer.quantity() == 0 || units <= offer.quantity());
    }

    ReferencePrices prices(SaleRules sale) {
        Pricing.Bidding own = pricing.bidding();
        return new ReferencePrices(
                own.reserveCents(),
                own.buyNowCents(),
                price -> own.incrementCents() > 0 ? own.incrementCents() : sale.stepAbove(price));
    }
}
