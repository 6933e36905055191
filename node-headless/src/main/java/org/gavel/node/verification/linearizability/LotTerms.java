package org.gavel.node.verification.linearizability;

import com.google.gson.JsonObject;
import org.gavel.node.verification.prices.ReferencePrices;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.MalformedException;

/**
 * The terms of one lot, as far as the checker needs them.
 *
 * @param incrementCents the lot's increment, or 0 to use the sale's increments
 * @param reserveCents the reserve, or 0 for none
 * @param buyNowCents the buy-now price, or 0 for none
 * @param hasSeller whether the lot names a seller, who may not bid; the checker cannot tell which client that is
 * @param fixedPriceCents the price at which many can buy the lot, or 0 if it takes bids
 * @param quantity how many can be bought at the fixed price, or 0 for no limit
 */
record LotTerms(
        long startPriceCents,
        long incrementCents,
        long reserveCents,
        long buyNowCents,
        boolean hasSeller,
        long fixedPriceCents,
        long quantity) {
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
        return new LotTerms(
                in.centsOr("startPrice", 0L),
                in.centsOr("increment", 0L),
                in.centsOr("reserve", 0L),
                in.centsOr("buyNow", 0L),
                in.has("seller"),
                in.centsOr("fixedPrice", 0L),
                in.numberOr("quantity", 0));
    }

    boolean isFixed() {
        return fixedPriceCents > 0;
    }

    /** Returns true if this many can be sold in all. */
    boolean holds(long units) {
        return units == 0 || isFixed() && (quantity == 0 || units <= quantity);
    }

    ReferencePrices prices(SaleRules sale) {
        return new ReferencePrices(
                reserveCents, buyNowCents, price -> incrementCents > 0 ? incrementCents : sale.stepAbove(price));
    }

    LotTerms withSeller(boolean named) {
        return new LotTerms(
                startPriceCents, incrementCents, reserveCents, buyNowCents, named, fixedPriceCents, quantity);
    }
}
