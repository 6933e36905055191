package org.gavel.protocol.auction;

import java.util.function.LongFunction;
import org.gavel.protocol.money.Money;

/** One thing that is wrong with an {@link Item}. It is put into words only once its reader is known. */
public sealed interface ItemFault {
    /** Returns the fault in words, without naming the item. */
    String sentence();

    /** Returns the fault for a reader who may not know the item's reserve. */
    default ItemFault withoutReserve() {
        return this;
    }

    /** The amounts of an item. */
    enum Amount {
        START_PRICE("startPriceCents"),
        INCREMENT("incrementCents"),
        RESERVE("reserveCents"),
        BUY_NOW("buyNowCents");

        private final String field;

        Amount(String field) {
            this.field = field;
        }
    }

    /** An amount is below {@code centsMin}, or above {@link Money#AMOUNT_CENTS_MAX}. */
    record OutOfRange(Amount amount, long cents, long centsMin) implements ItemFault {
        @Override
        public String sentence() {
            return sentence(amount.field);
        }

        /** Returns the fault in words, and calls the amount by this name. */
        public String sentence(String name) {
            if (cents > Money.AMOUNT_CENTS_MAX) {
                return name + " is " + cents + "; at most " + Money.AMOUNT_CENTS_MAX + " cents are allowed";
            }
            return name + " is " + (cents < 0 ? "negative (" + cents + ")" : cents) + "; write cents, " + centsMin
                    + " or more";
        }
    }

    /** The buy-now price is below the start price or the reserve, whichever is higher. */
    record BuyNowTooLow(long buyNowCents, long leastCents, boolean leastIsReserve) implements ItemFault {
        @Override
        public String sentence() {
            return sentence(Money::format);
        }

        /** Returns the fault in words, with its amounts written by {@code money}. */
        public String sentence(LongFunction<String> money) {
            String least = leastIsReserve ? "reserve" : "start price";
            return buyNowBelow(money.apply(buyNowCents), least + " of " + money.apply(leastCents));
        }

        @Override
        public ItemFault withoutReserve() {
            return leastIsReserve ? new BuyNowBelowSecretReserve(buyNowCents) : this;
        }
    }

    /** The buy-now price is below a reserve that the reader may not know. */
    record BuyNowBelowSecretReserve(long buyNowCents) implements ItemFault {
        @Override
        public String sentence() {
            return buyNowBelow(Money.format(buyNowCents), "reserve");
        }
    }

    /** Any other fault. Its sentence must not name a reserve. */
    record Other(String sentence) implements ItemFault {}

    private static String buyNowBelow(String price, String least) {
        return "the buy-now price of " + price + " is below the " + least + "; raise it or leave it out";
    }
}
