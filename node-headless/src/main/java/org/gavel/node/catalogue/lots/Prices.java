package org.gavel.node.catalogue.lots;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.catalogue.lots.table.Row;
import org.gavel.protocol.auction.Money;
import org.gavel.protocol.text.Amounts;

/**
 * Parses the amounts of one list. On its own, {@code 1.250} may mean 1250 or 1.25. A list has one author, however, so
 * {@code 45,00} in another row reveals the decimal mark.
 */
final class Prices {
    private static final Pattern DECIMALS = Pattern.compile("\\D*(?:.*\\d)?([.,])\\d{1,2}\\D*");
    private static final Pattern GROUPS = Pattern.compile(".*\\d([.,])\\d{3}\\1\\d{3}\\D*");
    private static final Pattern AMBIGUOUS = Pattern.compile("(\\D*[1-9]\\d{0,2})([.,])(\\d{3}\\D*)");
    /** A smaller difference from whole cents is treated as the spreadsheet's floating-point error. */
    private static final BigDecimal ROUNDING = new BigDecimal("0.0001");

    private static final char UNKNOWN = 0;

    private final char decimalMark;

    /**
     * Creates a parser.
     *
     * @param decimalMark the mark that the user specified, or 0 to infer it from the amounts
     */
    Prices(List<String> amounts, char decimalMark) {
        this.decimalMark = decimalMark != UNKNOWN ? decimalMark : markOf(amounts);
    }

    private static char markOf(List<String> amounts) {
        long commas =
                amounts.stream().filter(amount -> isDecimalBy(',', amount)).count();
        long points =
                amounts.stream().filter(amount -> isDecimalBy('.', amount)).count();
        return commas > 0 == points > 0 ? UNKNOWN : commas > 0 ? ',' : '.';
    }

    private static boolean isDecimalBy(char mark, String amount) {
        Matcher decimals = DECIMALS.matcher(amount);
        Matcher groups = GROUPS.matcher(amount);
        return decimals.matches() && decimals.group(1).charAt(0) == mark
                || groups.matches() && groups.group(1).charAt(0) != mark;
    }

    /**
     * Returns the amount in cents, or null for an empty cell or a dash.
     *
     * @throws IllegalArgumentException with a clause that begins with the cell's text
     */
    Long cents(Row.Cell cell) {
        if (isEmpty(cell)) {
            return null;
        }
        if (cell.number() != null) {
            return cents(cell.number(), cell.text());
        }
        Matcher ambiguous = AMBIGUOUS.matcher(cell.text());
        boolean grouped = decimalMark != UNKNOWN
                && ambiguous.matches()
                && ambiguous.group(2).charAt(0) != decimalMark;
        return Amounts.parse(grouped ? ambiguous.group(1) + ambiguous.group(3) : cell.text(), Money.AMOUNT_CENTS_MAX);
    }

    /** Returns whether the cell is empty, a dash, or a currency symbol without an amount. */
    static boolean isEmpty(Row.Cell cell) {
        return cell.text().matches("[-\u2013\u2014\\p{Sc}]*");
    }

    private static long cents(BigDecimal amount, String text) {
        BigDecimal cents = amount.setScale(2, RoundingMode.HALF_UP);
        if (cents.subtract(amount).abs().compareTo(ROUNDING) > 0) {
            throw new IllegalArgumentException("'" + text + "' has more than 2 decimal places; round it");
        }
        if (cents.signum() < 0 || cents.movePointRight(2).compareTo(BigDecimal.valueOf(Money.AMOUNT_CENTS_MAX)) > 0) {
            throw new IllegalArgumentException("'" + text + "' is not a valid price; enter an amount from 0 to "
                    + Money.format(Money.AMOUNT_CENTS_MAX));
        }
        return cents.movePointRight(2).longValueExact();
    }
}
