package org.gavel.node.results;

import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.gavel.protocol.money.Money;

/**
 * Formats CSV rows (RFC 4180) for a spreadsheet. Excel follows the computer's regional settings, so regions with a
 * decimal comma need semicolons between columns. The byte order mark tells Excel that the text is UTF-8.
 */
public final class RegionalCsv {
    public static final String BYTE_ORDER_MARK = "\uFEFF";
    /** Switzerland and Liechtenstein use a decimal point but still separate columns with semicolons. */
    private static final Set<String> POINT_AND_SEMICOLON = Set.of("CH", "LI");
    /** These characters start a formula. Some spreadsheets also accept the full-width forms. */
    private static final String FORMULA = "=+-@\t\r\uFF1D\uFF0B\uFF0D\uFF20";

    private final char decimal;
    private final char separator;

    /** Creates a formatter for the spreadsheets of the given region. */
    public RegionalCsv(Locale region) {
        decimal = DecimalFormatSymbols.getInstance(region).getDecimalSeparator() == ',' ? ',' : '.';
        separator = decimal == ',' || POINT_AND_SEMICOLON.contains(region.getCountry()) ? ';' : ',';
    }

    /** Joins fields into a row. Each field must come from {@link #text} or {@link #amount}, or need no quotes. */
    public String row(List<String> fields) {
        return String.join(String.valueOf(separator), fields) + "\r\n";
    }

    public String amount(long cents) {
        return Money.format(cents).replace('.', decimal);
    }

    /** Quotes a text. Names are untrusted, so a text that looks like a formula is prefixed with an apostrophe. */
    public static String text(String text) {
        String safe = !text.isEmpty() && FORMULA.indexOf(text.charAt(0)) >= 0 ? "'" + text : text;
        return '"' + safe.replace("\"", "\"\"") + '"';
    }
}
