package org.gavel.protocol.ledger;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.money.Money;

/**
 * An amount of money with its currency. {@link Money} decides how it is written.
 *
 * @param currency the symbol or code as the organiser typed it, or an empty string
 */
public record Amount(long cents, String currency) {
    private static final int HUNDRED = 100;
    private static final int PERMILLE = 1_000;

    /** Returns a key that is equal for all spellings of one currency, such as {@code €} and {@code eur}. */
    public static String currencyKey(String currency) {
        return Money.currencyKey(currency);
    }

    /** Returns the number of decimals that the currency shows: 0 or 2. */
    public static int decimals(String currency) {
        return Money.decimals(currency);
    }

    /** Returns the buyer's premium on a price, rounded half up to the smallest unit of the currency. */
    public static long premiumCents(long priceCents, int premiumPermille, String currency) {
        if (decimals(currency) > 0) {
            return SaleTerms.premiumCents(priceCents, premiumPermille);
        }
        long divisor = (long) HUNDRED * PERMILLE;
        return HUNDRED
                * (priceCents / divisor * premiumPermille
                        + (priceCents % divisor * premiumPermille + divisor / 2) / divisor);
    }

    /** Formats an amount with its currency: {@code €12.50}, {@code ¥1000} or {@code 12.50 CHF}. */
    public static String format(long cents, String currency) {
        return Money.billed(cents, currency);
    }

    /** Formats an amount without its currency. A fraction is never hidden, even if the currency has no decimals. */
    public static String number(long cents, String currency) {
        return Money.billedNumber(cents, currency);
    }

    /** Adds amounts per currency, in the order in which the currencies first occur. */
    public static List<Amount> totals(Stream<Amount> amounts) {
        Map<String, Amount> totals = new LinkedHashMap<>();
        amounts.forEach(one ->
                totals.merge(currencyKey(one.currency), one, (a, b) -> new Amount(add(a.cents, b.cents), a.currency)));
        return List.copyOf(totals.values());
    }

    /** Adds without overflow, so that absurd bids give an absurdly high total and never a negative one. */
    static long add(long a, long b) {
        long sum = a + b;
        return ((a ^ sum) & (b ^ sum)) >= 0 ? sum : a < 0 ? -Long.MAX_VALUE : Long.MAX_VALUE;
    }

    static <T> long sum(List<T> all, ToLongFunction<T> cents) {
        long sum = 0;
        for (T one : all) {
            sum = add(sum, cents.applyAsLong(one));
        }
        return sum;
    }

    /** Returns the amount with its currency. */
    public String text() {
        return format(cents, currency);
    }
}
