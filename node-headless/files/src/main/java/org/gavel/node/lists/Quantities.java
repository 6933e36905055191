package org.gavel.node.lists;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.auction.Purchases;

/** Parses how many of a lot with a fixed price can be bought. */
final class Quantities {
    private static final Pattern UNLIMITED = Pattern.compile(
            "[-\u2013\u2014\u221e]*|n/?a|unlimited|unltd\\.?|no (?:limit|max|maximum)|any|open|infinite|unbegrenzt|unbeschränkt"
                    + "|beliebig|illimitée?s?|ilimitad[oa]s?|sin límite|illimitat[oaie]|onbeperkt|obegränsat|sınırsız|limitsiz",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    private static final Pattern NO_LIMIT = Pattern.compile("(?i)none|keine?s?|ohne|aucune?|geen");
    private static final Pattern COUNT = Pattern.compile(
            "(?i)(?:x|max\\.?|up to)? ?(\\d{1,6}|[1-9]\\d{0,2}[,.' ]\\d{3})(?:[.,]00?)?(?: ?\\p{L}+\\.?)?");

    private Quantities() {}

    /**
     * Returns the quantity, or null if there is no limit.
     *
     * @param isLimit whether the column is clearly a quantity; under 'In stock', 'none' may mean that none are left
     * @throws IllegalArgumentException with a clause that begins with the cell's text
     */
    static Integer parse(String text, boolean isLimit) {
        if (UNLIMITED.matcher(text).matches()
                || isLimit && NO_LIMIT.matcher(text).matches()) {
            return null;
        }
        Matcher count = COUNT.matcher(text);
        int quantity = count.matches() ? Integer.parseInt(count.group(1).replaceAll("\\D", "")) : 0;
        if (quantity < 1 || quantity > Purchases.PER_SALE_MAX) {
            throw new IllegalArgumentException("'" + text + "' is not a quantity; enter a whole number from 1 to "
                    + Purchases.PER_SALE_MAX + ", or 'unlimited'");
        }
        return quantity;
    }
}
