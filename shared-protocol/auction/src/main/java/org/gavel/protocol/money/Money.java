package org.gavel.protocol.money;

import java.util.List;
import java.util.Locale;
import org.gavel.protocol.text.UnicodeCharacters;

/**
 * Reads and writes amounts for the terminal, files and programs. Amounts are whole cents in a {@code long}, in every
 * currency, so 1000 yen are 100000 cents. No result depends on a region; screens and print use {@link AmountFormat}.
 */
public final class Money {
    /** Sums and differences of two amounts stay far from overflow, and a JavaScript reader loses no digit. */
    public static final long AMOUNT_CENTS_MAX = 9_000_000_000_000_000L;

    private static final int HUNDRED = 100;

    private Money() {}

    /**
     * Reads an amount as people type it, including everything that this class writes. {@link AmountGrammar} has the
     * rules.
     *
     * @return cents, from 0 to {@link #AMOUNT_CENTS_MAX}
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    public static long parse(String text) {
        return parse(text, "");
    }

    /**
     * Reads an amount that may begin or end with this currency, which can be any word, such as "Tokens". An amount in
     * another currency is refused.
     */
    public static long parse(String text, String currency) {
        return AmountGrammar.parse(
                        text,
                        currency,
                        ".",
                        () -> currency.isEmpty() ? format(AMOUNT_CENTS_MAX) : display(AMOUNT_CENTS_MAX, currency))
                .cents();
    }

    /**
     * Returns the currency that these amounts name, or an empty string if they name none. A text that is no amount is
     * ignored.
     *
     * @throws IllegalArgumentException if they name different ones
     */
    public static String currencyIn(List<String> amounts) {
        return Currencies.common(amounts.stream()
                .map(amount -> AmountParts.of(
                                UnicodeCharacters.plainDigits(amount).strip(), "")
                        .currency())
                .toList());
    }

    /** Reads an amount from a file, where {@code 1,250} is as ambiguous as {@code 1.250}. */
    public static long parseFromFile(String text) {
        return AmountGrammar.parse(text, "", ".,", () -> format(AMOUNT_CENTS_MAX))
                .cents();
    }

    /** Writes {@code 125000} as {@code 1250.00}, for the terminal and for programs. */
    public static String format(long cents) {
        return (cents < 0 ? "-" : "") + Math.abs(cents / HUNDRED) + decimalsOf(cents);
    }

    /**
     * Writes an amount for an English sentence: {@code €1,250} or {@code 1,250.00 CHF}. A whole amount loses its
     * decimals only after a symbol, which marks the number as money.
     */
    public static String display(long cents, String currency) {
        boolean whole = cents % HUNDRED == 0 && (isSymbol(currency) || decimals(currency) == 0);
        String number = String.format(Locale.ROOT, "%,d", Math.abs(cents / HUNDRED)) + (whole ? "" : decimalsOf(cents));
        return (cents < 0 ? "−" : "") + withCurrency(number, currency);
    }

    /** Writes an amount for a bill or the ledger: {@code €12.50}, {@code ¥1000} or {@code 12.50 CHF}. */
    public static String billed(long cents, String currency) {
        return (cents < 0 ? "-" : "") + withCurrency(billedNumber(Math.abs(cents), currency), currency);
    }

    /** A symbol comes before the number, and a code or a word after it. */
    private static String withCurrency(String number, String currency) {
        return isSymbol(currency) ? currency.strip() + number : (number + " " + currency.strip()).strip();
    }

    private static boolean isSymbol(String currency) {
        return !currency.isBlank() && Currencies.endsWithSymbol(currency.strip());
    }

    /**
     * Writes a bill's amount without its currency. A fraction is never hidden, even if the currency has no decimals.
     */
    public static String billedNumber(long cents, String currency) {
        return decimals(currency) == 0 && cents % HUNDRED == 0 ? Long.toString(cents / HUNDRED) : format(cents);
    }

    /** Returns the number of decimals that the currency shows: 0 or 2. */
    public static int decimals(String currency) {
        return Currencies.hasDecimals(currency) ? 2 : 0;
    }

    /** Returns a key that is equal for all spellings of one currency, such as {@code €} and {@code eur}. */
    public static String currencyKey(String currency) {
        return Currencies.key(currency);
    }

    private static String decimalsOf(long cents) {
        long rest = Math.abs(cents % HUNDRED);
        return (rest < 10 ? ".0" : ".") + rest;
    }
}
