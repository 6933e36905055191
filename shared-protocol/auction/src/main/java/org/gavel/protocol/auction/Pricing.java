package org.gavel.protocol.auction;

import java.util.Optional;
import java.util.stream.LongStream;
import org.gavel.protocol.money.Money;

/** How a lot is sold: to its highest bidder, or to many at a fixed price. Amounts are in cents. */
public sealed interface Pricing {
    /** Returns the price at which the lot opens. */
    long openingCents();

    /** Returns what is wrong with these prices, or an empty result. */
    Optional<String> complaint();

    /** Returns the prices for bids, which are all 0 at a fixed price. */
    default Bidding bidding() {
        return this instanceof Bidding bidding ? bidding : Bidding.NONE;
    }

    /**
     * The prices of a lot that takes bids.
     *
     * @param startPriceCents the minimum first bid
     * @param incrementCents the amount by which a bid must exceed the previous one; 0 uses the sale's increments
     * @param reserveCents the lowest price at which the lot is sold; 0 if it has no reserve
     * @param buyNowCents the price at which a bidder can buy the lot at once, except in a live sale; 0 if it has none
     */
    record Bidding(long startPriceCents, long incrementCents, long reserveCents, long buyNowCents) implements Pricing {
        static final Bidding NONE = new Bidding(0, 0, 0, 0);

        @Override
        public long openingCents() {
            return startPriceCents;
        }

        @Override
        public Optional<String> complaint() {
            if (!LongStream.of(startPriceCents, incrementCents, reserveCents, buyNowCents)
                    .allMatch(cents -> cents >= 0 && cents <= Money.AMOUNT_CENTS_MAX)) {
                return Optional.of("a price is negative or too large");
            }
            return buyNowCents == 0
                    ? Optional.empty()
                    : PriceRules.checkBuyNow(buyNowCents, startPriceCents, reserveCents)
                            .map(ItemFault::sentence);
        }
    }

    /**
     * The offer of a lot that many can buy, such as a ticket or a level of an appeal.
     *
     * @param quantity how many can be bought, or 0 if there is no limit
     */
    record Fixed(long priceCents, int quantity) implements Pricing {
        /** Keeps the sum of all purchases of a sale within the range of an amount. */
        private static final long PRICE_CENTS_MAX = Money.AMOUNT_CENTS_MAX / Purchases.PER_SALE_MAX;

        @Override
        public long openingCents() {
            return priceCents;
        }

        @Override
        public Optional<String> complaint() {
            if (priceCents < 1 || priceCents > PRICE_CENTS_MAX) {
                return Optional.of("a fixed price is above 0 and at most " + Money.format(PRICE_CENTS_MAX));
            }
            return quantity < 0 || quantity > Purchases.PER_SALE_MAX
                    ? Optional.of("the quantity must be 1 to " + Purchases.PER_SALE_MAX + ", or unlimited")
                    : Optional.empty();
        }

        /** Returns how many more can be bought, which is {@link Integer#MAX_VALUE} without a limit. */
        int left(Purchases purchases) {
            return quantity == 0 ? Integer.MAX_VALUE : Math.max(0, quantity - purchases.sold());
        }

        /** Returns the reason for rejecting a bid of any kind on an open lot, or null. */
        public Reason fault(String lot, Purchases purchases, SaleWord word) {
            int left = left(purchases);
            if (word.bidKind() != BidKind.BUY_NOW) {
                return ReasonCode.FIXED_PRICE_ONLY.with(lot, priceCents);
            }
            if (word.count() < 1 || word.count() > Purchases.PER_ORDER_MAX) {
                return ReasonCode.INVALID_COUNT.with(Purchases.PER_ORDER_MAX);
            }
            if (word.count() > left) {
                return left == 0 ? ReasonCode.SOLD_OUT.with(lot) : ReasonCode.TOO_FEW_LEFT.with(lot, left);
            }
            return word.amountCents() == priceCents
                    ? null
                    : ReasonCode.FIXED_PRICE_DIFFERS.with(word.amountCents(), priceCents);
        }
    }

    /**
     * Reads the form of stored lots and of JSON, in which 0 stands for an absent number.
     *
     * @param lot the lot's number, for the message
     * @throws IllegalArgumentException if the numbers belong to both kinds
     */
    static Pricing of(String lot, Bidding bidding, long fixedPriceCents, long quantity) {
        if (fixedPriceCents == 0 && quantity != 0) {
            throw new IllegalArgumentException("lot " + lot + ": a quantity needs a fixed price");
        }
        if (fixedPriceCents != 0 && !bidding.equals(Bidding.NONE)) {
            throw new IllegalArgumentException("lot " + lot
                    + ": a lot with a fixed price has no start price, increment, reserve or buy-now price");
        }
        return fixedPriceCents == 0
                ? bidding
                : new Fixed(fixedPriceCents, (int) Math.max(-1, Math.min(quantity, Integer.MAX_VALUE)));
    }
}
