package org.gavel.protocol.money;

import java.util.Locale;

/**
 * Writes and reads amounts as the people of one language and region do, in their {@link NumberStyle}. Every amount that
 * it writes reads back as the same amount. The bidding page has the same rules in {@code money.js}.
 *
 * <p>The currency stays as the organiser typed it. A symbol or a code stands where the locale puts its own, and a word
 * such as "Tokens" follows the number.
 */
public record AmountFormat(Locale locale) implements AmountNotation {

    private static final String SPACE = "\u00a0";
    private static final int CODE_CHARS_MAX = 3;
    private static final int HUNDRED = 100;
    private static final int GROUP_DIGITS = 3;

    /** Writes an amount for a screen. A whole amount loses its decimals beside a symbol, which marks it as money. */
    @Override
    public String display(long cents, String currency) {
        return write(cents, currency.strip(), isSymbol(currency.strip()) ? 0 : Money.decimals(currency));
    }

    /** Writes an amount with all decimals of its currency, as a bill does. */
    @Override
    public String billed(long cents, String currency) {
        return write(cents, currency.strip(), Money.decimals(currency));
    }

    /** Writes a bill's amount without its currency. */
    @Override
    public String number(long cents, String currency) {
        return write(cents, "", Money.decimals(currency));
    }

    /**
     * Reads a typed amount. A point or a comma before three last digits marks thousands only if this format writes them
     * that way, and is rejected otherwise.
     *
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    @Override
    public long parse(String text, String currency) {
        String group = NumberStyle.of(locale).group();
        return AmountGrammar.parse(
                        text, currency, ".,".replace(group, ""), () -> display(Money.AMOUNT_CENTS_MAX, currency))
                .cents();
    }

    private String write(long cents, String currency, int decimalsIfWhole) {
        NumberStyle style = NumberStyle.of(locale);
        StringBuilder number = new StringBuilder(Long.toString(Math.abs(cents / HUNDRED)));
        for (int at = number.length() - GROUP_DIGITS; at > 0; at -= GROUP_DIGITS) {
            number.insert(at, style.group());
        }
        long fraction = Math.abs(cents % HUNDRED);
        if (fraction != 0 || decimalsIfWhole > 0) {
            number.append(style.decimal()).append(fraction < 10 ? "0" : "").append(fraction);
        }
        boolean isWord = !isSymbol(currency) && currency.length() > CODE_CHARS_MAX;
        String gap = currency.isEmpty() || isSymbol(currency) && !style.spaced() ? "" : SPACE;
        return (cents < 0 ? "−" : "")
                + (style.currencyFirst() && !isWord ? currency + gap + number : number + gap + currency);
    }

    private static boolean isSymbol(String currency) {
        return !currency.isEmpty() && Currencies.endsWithSymbol(currency);
    }
}
