package org.gavel.protocol.ledger;

import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.auction.Money;
import org.gavel.protocol.auction.SaleTerms;

/**
 * An amount of money with its currency. Amounts are in hundredths in every currency, so 1000 yen are 100000 cents.
 *
 * @param currency the symbol or code as the organiser typed it, or an empty string
 */
public record Amount(long cents, String currency) {
    private static final int HUNDRED = 100;
    private static final int PERMILLE = 1_000;
    private static final Map<String, String> CODES = Map.of(
            "€", "EUR", "EURO", "EUR", "EUROS", "EUR", "£", "GBP", "¥", "JPY", "￥", "JPY", "円", "JPY", "YEN", "JPY",
            "₩", "KRW", "원", "KRW");
    private static final Set<String> WITHOUT_DECIMALS = Currency.getAvailableCurrencies().stream()
            .filter(one -> one.getDefaultFractionDigits() == 0)
            .map(Currency::getCurrencyCode)
            .collect(Collectors.toUnmodifiableSet());

    /** Returns a key that is equal for all spellings of one currency, such as {@code €} and {@code eur}. */
    public static String currencyKey(String currency) {
        String capitals = currency.strip().toUpperCase(Locale.ROOT);
        return CODES.getOrDefault(capitals, capitals);
    }

    /** Returns the number of decimals that the currency shows: 0 or 2. */
    public static int decimals(String currency) {
        return WITHOUT_DECIMALS.contains(currencyKey(currency)) ? 0 : 2;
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
        String symbol = currency.strip();
        if (symbol.isEmpty()) {
            return number(cents, currency);
        }
        return Character.getType(symbol.codePointBefore(symbol.length())) == Character.CURRENCY_SYMBOL
                ? (cents < 0 ? "-" : "") + symbol + number(Math.abs(cents), currency)
                : number(cents, currency) + " " + symbol;
    }

    /** Formats an amount without its currency. A fraction is never hidden, even if the currency has no decimals. */
    public static String number(long cents, String currency) {
        return decimals(currency) == 0 && cents % HUNDRED == 0
                ? Long.toString(cents / HUNDRED)
                : (cents < 0 ? "-" : "") + Money.format(Math.abs(cents));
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
        return all.stream().mapToLong(cents).reduce(0, Amount::add);
    }

    /** Returns the amount with its currency. */
    public String text() {
        return format(cents, currency);
    }
}
