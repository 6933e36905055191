package org.gavel.node.lists;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.PlainText;

/**
 * Reads what a person types for one lot, with the words that a list's cells may have. A mistake throws an
 * {@link IllegalArgumentException} that says what to type.
 */
public final class TypedCells {
    private static final Pattern PLUS_SIGN = Pattern.compile("^\\+(?=.)");

    private TypedCells() {}

    public static String line(String typed) {
        return TableHeader.oneLine(typed);
    }

    public static String lines(String typed) {
        return PlainText.prose(typed).strip();
    }

    /** Returns an amount such as 12,50, +5 or '$5 each', or 0 for words such as 'no reserve'. */
    public static long cents(String typed, String currency, AmountNotation notation) {
        Row.Cell cell = amountCell(typed);
        return Prices.isEmpty(cell)
                ? 0
                : notation.parse(Prices.withoutUnit(cell).text(), currency);
    }

    /** Returns the currency that stands beside an amount, or an empty string. */
    public static String currency(String typed) {
        return Money.currencyIn(List.of(Prices.withoutUnit(amountCell(typed)).text()));
    }

    private static Row.Cell amountCell(String typed) {
        return Row.Cell.of(PLUS_SIGN.matcher(line(typed)).replaceFirst(""), null);
    }

    /** Returns a quantity, or 0 if there is no limit. */
    public static long quantity(String typed) {
        return Objects.requireNonNullElse(Quantities.parse(line(typed), true), 0);
    }
}
