package org.gavel.protocol.text;

import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.util.Locale;

/**
 * Writes and reads amounts as the people of one language and region do, from Java's locale data. Every amount that it
 * writes reads back as the same amount. The bidding page has the same rules in {@code money.js}.
 *
 * <p>The currency stays as the organiser typed it. A symbol or a code stands where the locale puts its own, and a word
 * such as "Tokens" follows the number.
 */
public record AmountFormat(Locale locale) implements AmountNotation {

    private static final String PLACEHOLDER = "¤";
    private static final String SPACE = "\u00a0";
    private static final int CODE_CHARS_MAX = 3;
    private static final int HUNDRED = 100;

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
        String group = String.valueOf(pattern().getDecimalFormatSymbols().getMonetaryGroupingSeparator());
        return AmountGrammar.parse(
                Money.withoutCurrency(text, currency),
                ".,".replace(group, ""),
                () -> display(Money.AMOUNT_CENTS_MAX, currency));
    }

    private String write(long cents, String currency, int decimalsIfWhole) {
        DecimalFormat format = pattern();
        String before = format.getPositivePrefix();
        String after = format.getPositiveSuffix();
        if (currency.isEmpty() || !isSymbol(currency) && currency.length() > CODE_CHARS_MAX) {
            before = "";
            after = currency.isEmpty() ? "" : SPACE + PLACEHOLDER;
        } else if (!isSymbol(currency)) {
            before = before.endsWith(PLACEHOLDER) ? before + SPACE : before;
            after = after.startsWith(PLACEHOLDER) ? SPACE + after : after;
        }
        format.setPositivePrefix((cents < 0 ? "−" : "") + before.replace(PLACEHOLDER, currency));
        format.setPositiveSuffix(after.replace(PLACEHOLDER, currency));
        format.setMaximumFractionDigits(2);
        format.setMinimumFractionDigits(cents % HUNDRED == 0 ? decimalsIfWhole : 2);
        return format.format(BigDecimal.valueOf(cents, 2).abs());
    }

    private DecimalFormat pattern() {
        DecimalFormat format = (DecimalFormat) NumberFormat.getCurrencyInstance(locale);
        DecimalFormatSymbols symbols = format.getDecimalFormatSymbols();
        symbols.setCurrencySymbol(PLACEHOLDER);
        format.setDecimalFormatSymbols(symbols);
        return format;
    }

    private static boolean isSymbol(String currency) {
        return !currency.isEmpty() && Currencies.endsWithSymbol(currency);
    }
}
