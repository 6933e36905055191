package org.gavel.desktop.model;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.auction.Money;

/**
 * Writes and reads every amount of the app. The result does not depend on the computer's region, so all bidders see the
 * same text.
 *
 * @param currency a symbol or code, such as € or CHF; empty if the auction names none
 */
public record MoneyFormat(String currency) {
    /** The format for amounts whose currency is not known. */
    public static final MoneyFormat PLAIN = new MoneyFormat("");

    /** What comes before a lot number or a quotation: "lot 1.10", "'close 1.10'", "fair-1/1.10" or "#1.10". */
    private static final String NOT_AN_AMOUNT = "(?<![/#'])(?<!(?:[Ll]ot|'close) \\S{0,12})";

    private static final Pattern PROTOCOL_AMOUNT =
            Pattern.compile(NOT_AN_AMOUNT + "(?<![\\d.,])(\\d{1,14})\\.(\\d\\d)(?!\\.?\\d)");

    private static final Pattern THOUSANDS = Pattern.compile("(\\D*[1-9]\\d{0,2}),(\\d{3}\\D*)");

    /** Returns the format for an auction of one item. A sale has its own, which its board line carries. */
    public static MoneyFormat of(ClusterView view, String auctionId) {
        return view.market().status() == null
                ? PLAIN
                : view.market().status().auctions().stream()
                        .filter(info -> info.auctionId().equals(auctionId))
                        .findFirst()
                        .map(info -> SampleItems.money(info.itemId(), info.title()))
                        .orElse(PLAIN);
    }

    /**
     * Returns a text such as €1,250 or CHF 12.50, or a dash for a negative amount, which stands for an unknown one.
     * Without a currency, the decimals always appear, because they mark the number as money.
     */
    public String format(long cents) {
        if (cents < 0) {
            return "–";
        }
        String units = String.format(Locale.ROOT, "%,d", cents / 100);
        String decimals = cents % 100 == 0 && !currency.isEmpty() ? "" : (cents % 100 < 10 ? ".0" : ".") + cents % 100;
        boolean spaced = !currency.isEmpty()
                && Character.getType(currency.charAt(currency.length() - 1)) != Character.CURRENCY_SYMBOL;
        return currency + (spaced ? " " : "") + units + decimals;
    }

    /** Rewrites the amounts in a sentence that a node or the client library wrote, such as "bid at least 75.00". */
    public String reformat(String sentence) {
        return PROTOCOL_AMOUNT
                .matcher(sentence)
                .replaceAll(found -> Matcher.quoteReplacement(format(Long.parseLong(found.group(1) + found.group(2)))));
    }

    /**
     * Reads a typed amount, including everything that {@link #format} writes. Unlike the terminal, the app reads 1,250
     * as thousands, because it displays amounts that way.
     *
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    public long parse(String text) {
        String typed = text.strip();
        if (!currency.isEmpty() && typed.length() > currency.length() && typed.startsWith(currency)) {
            typed = typed.substring(currency.length());
        }
        Matcher thousands = THOUSANDS.matcher(typed);
        try {
            return Money.parse(thousands.matches() ? thousands.group(1) + thousands.group(2) : typed);
        } catch (IllegalArgumentException e) {
            // Only the limit is rewritten, because the rest of the message quotes what the user typed.
            String limit = "at most " + Money.format(Money.AMOUNT_CENTS_MAX);
            throw new IllegalArgumentException(e.getMessage().replace(limit, reformat(limit)), e);
        }
    }
}
