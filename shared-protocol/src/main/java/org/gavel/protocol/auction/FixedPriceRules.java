package org.gavel.protocol.auction;

import java.util.Optional;
import java.util.stream.LongStream;
import org.gavel.protocol.text.Money;

/** The rules of a lot that many can buy at a fixed price, such as a ticket or a level of an appeal. */
final class FixedPriceRules {
    /** Keeps the sum of all purchases of a sale within the range of an amount. */
    private static final long PRICE_CENTS_MAX = Money.AMOUNT_CENTS_MAX / Purchases.PER_SALE_MAX;

    private FixedPriceRules() {}

    /** Returns what is wrong with a lot's fixed price or quantity, or an empty result. */
    static Optional<String> complaint(SaleLot lot) {
        if (!lot.hasFixedPrice()) {
            return lot.quantity() == 0 ? Optional.empty() : Optional.of("a quantity needs a fixed price");
        }
        if (lot.fixedPriceCents() > PRICE_CENTS_MAX) {
            return Optional.of("a fixed price is at most " + Money.format(PRICE_CENTS_MAX));
        }
        if (lot.quantity() < 0 || lot.quantity() > Purchases.PER_SALE_MAX) {
            return Optional.of("the quantity must be 1 to " + Purchases.PER_SALE_MAX + ", or unlimited");
        }
        boolean forBids = LongStream.of(
                        lot.startPriceCents(), lot.incrementCents(), lot.reserveCents(), lot.buyNowCents())
                .anyMatch(cents -> cents != 0);
        return forBids
                ? Optional.of("a lot with a fixed price has no start price, increment, reserve or buy-now price")
                : Optional.empty();
    }

    /**
     * Returns the reason for rejecting a bid of any kind on an open lot with a fixed price, or an empty result.
     *
     * @param soldInSale the number of units of all lots of the sale, including the voided ones
     */
    static Optional<Reason> check(LotState state, SaleWord word, int soldInSale) {
        SaleLot lot = state.lot();
        if (word.bidKind() != BidKind.BUY_NOW) {
            return Optional.of(ReasonCode.FIXED_PRICE_ONLY.with(lot.number(), lot.fixedPriceCents()));
        }
        if (word.count() < 1 || word.count() > Purchases.PER_ORDER_MAX) {
            return Optional.of(ReasonCode.INVALID_COUNT.with(Purchases.PER_ORDER_MAX));
        }
        if (word.count() > state.left()) {
            return Optional.of(
                    state.left() == 0
                            ? ReasonCode.SOLD_OUT.with(lot.number())
                            : ReasonCode.TOO_FEW_LEFT.with(lot.number(), state.left()));
        }
        if (word.amountCents() != lot.fixedPriceCents()) {
            return Optional.of(ReasonCode.FIXED_PRICE_DIFFERS.with(word.amountCents(), lot.fixedPriceCents()));
        }
        return soldInSale + word.count() > Purchases.PER_SALE_MAX
                ? Optional.of(ReasonCode.TOO_MANY_PURCHASES.with(Purchases.PER_SALE_MAX))
                : Optional.empty();
    }

    /** Returns the reason why a new list cannot describe a lot in this way, or an empty result. */
    static Optional<Reason> checkChange(LotState known, SaleLot lot) {
        int sold = known.purchases().sold();
        boolean holdsAll = lot.hasFixedPrice() && (lot.quantity() == 0 || lot.quantity() >= sold);
        return known.purchases().bought() == 0 || holdsAll
                ? Optional.empty()
                : Optional.of(ReasonCode.QUANTITY_BELOW_SOLD.with(lot.number(), Math.max(1, sold)));
    }
}
