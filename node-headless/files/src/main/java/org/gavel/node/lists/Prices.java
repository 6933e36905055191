package org.gavel.node.lists;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.Digits;

/**
 * Parses the amounts of one list. On its own, {@code 1.250} may mean 1250 or 1.25. A list has one author, however, so
 * {@code 45,00} in another row reveals the decimal mark.
 */
public final class Prices {
    private static final Pattern DECIMALS = Pattern.compile("\\D*(?:.*\\d)?([.,])\\d{1,2}\\D*");
    private static final Pattern GROUPS = Pattern.compile(".*\\d([.,])\\d{3}\\1\\d{3}\\D*");
    private static final Pattern AMBIGUOUS = Pattern.compile("(\\D*[1-9]\\d{0,2})([.,])(\\d{3}\\D*)");
    /** A spreadsheet exports a cell in the scientific format as it shows it, such as 4.550E+01. */
    static final Pattern SCIENTIFIC = Pattern.compile("\\d(?:[.,]\\d{1,20})?[Ee][+-]\\d{1,3}");

    /** In Sweden, a whole amount is written as 50:-. */
    private static final Pattern WHOLE_CROWNS = Pattern.compile("(?<=\\d):-$");
    /** A smaller difference from whole cents is treated as the spreadsheet's floating-point error. */
    private static final BigDecimal ROUNDING = new BigDecimal("0.0001");

    private static final char UNKNOWN = 0;

    /** These amounts show their decimal mark, because nobody writes the currency with three decimals that way. */
    private static final Pattern COMMA_GROUP =
            Pattern.compile("[A-Z]{0,2}[$£¥￥₩₹€]\\h?[1-9]\\d{0,2},\\d{3}|[1-9]\\d{0,2},\\d{3}\\h?[円¥]");

    private static final Pattern POINT_GROUP =
            Pattern.compile("€\\h?[1-9]\\d{0,2}\\.\\d{3}|[1-9]\\d{0,2}\\.\\d{3}(?:,-)?\\h?€");
    private static final Pattern NOTHING = Pattern.compile(
            "[-\u2013\u2014\\p{Sc}\\h]*|n/?a|n\\.a\\.|no|none|nil|n/?r|(?:no|without) (?:reserve|minimum|min|limit)\\.?"
                    + "|keine?r?s?|nein|ohne|(?:kein|ohne) (?:limit|mindestpreis)|aucune?|sans(?: réserve)?|sin reserva"
                    + "|ningun[oa]|geen|n\\.?v\\.?t\\.?|nessun[oa]|senza riserva|yok",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    private static final Pattern ZERO =
            Pattern.compile("(?:\\p{Sc}|[A-Z]{3})?\\h?0+(?:[.,](?:0+|-))?\\h?(?:\\p{Sc}|[A-Z]{3})?");
    /** Matches what follows the price of one piece. A number, as in '10 for 3', would make it another price. */
    private static final Pattern UNIT = Pattern.compile(
            "(?:each|ea\\.?|apiece|p\\.?\\h?p\\.?|chacune?|(?:/\\h?|(?:per|an?|pro|je|par|por|cada)\\h)(?!cent)\\p{L}+\\.?)$",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    private final char decimalMark;
    /** An amount that was read as thousands only because the list is separated by commas, or null. */
    private final String assumed;

    /** A scientific amount that lacks its last whole digits, or null. */
    private final String rounded;

    /**
     * Creates a parser.
     *
     * @param decimalMark the mark that the user specified, or 0 to infer it from the amounts
     * @param separator the separator of a text file; spreadsheets use commas where the decimal mark is a point
     */
    Prices(List<String> amounts, char decimalMark, char separator) {
        rounded = amounts.stream()
                .filter(SCIENTIFIC.asMatchPredicate())
                .filter(amount -> new BigDecimal(amount.replace(',', '.')).scale() < 0)
                .findFirst()
                .orElse(null);
        boolean commas = amounts.stream().anyMatch(amount -> isDecimalBy(',', amount));
        boolean points = amounts.stream().anyMatch(amount -> isDecimalBy('.', amount));
        assumed = decimalMark != UNKNOWN || commas || points || separator != ','
                ? null
                : amounts.stream()
                        .filter(amount -> isGroupedBy(',', amount))
                        .findFirst()
                        .orElse(null);
        if (decimalMark != UNKNOWN) {
            this.decimalMark = decimalMark;
        } else if (commas != points) {
            this.decimalMark = commas ? ',' : '.';
        } else {
            this.decimalMark = assumed == null ? UNKNOWN : '.';
        }
    }

    /** Returns an amount that was read as thousands only because the list is separated by commas. */
    Optional<String> assumed() {
        return Optional.ofNullable(assumed);
    }

    /** Returns a note if the decimal mark is an assumption, or an amount may have lost digits. */
    Optional<String> note() {
        return Stream.concat(
                        Stream.ofNullable(assumed)
                                .map(amount -> "the comma in '" + amount + "' was read as separating thousands"),
                        Stream.ofNullable(rounded)
                                .map(amount -> "'" + amount
                                        + "' may have been rounded by the spreadsheet, so check the prices"))
                .reduce((first, second) -> first + "; " + second);
    }

    private static boolean isGroupedBy(char mark, String amount) {
        Matcher ambiguous = AMBIGUOUS.matcher(amount);
        return ambiguous.matches() && ambiguous.group(2).charAt(0) == mark;
    }

    private static boolean isDecimalBy(char mark, String amount) {
        Matcher decimals = DECIMALS.matcher(amount);
        Matcher groups = GROUPS.matcher(amount);
        return decimals.matches() && decimals.group(1).charAt(0) == mark
                || groups.matches() && groups.group(1).charAt(0) != mark
                || (mark == '.' ? COMMA_GROUP : POINT_GROUP).matcher(amount).matches();
    }

    /**
     * Returns the amount in cents, or null if the cell gives none.
     *
     * @throws IllegalArgumentException with a clause that begins with the cell's text
     */
    Long cents(Row.Cell cell) {
        if (isEmpty(cell)) {
            return null;
        }
        if (cell.kind() == Row.Kind.DATE) {
            throw new IllegalArgumentException("'" + cell.text()
                    + "' is a date, not an amount; format the cell as a number and type the amount again");
        }
        if (cell.kind() == Row.Kind.PERCENT || cell.text().endsWith("%")) {
            throw new IllegalArgumentException("'" + cell.text() + "' is a percentage; enter an amount");
        }
        if (cell.number() != null) {
            return cents(cell.number(), cell.text());
        }
        if (SCIENTIFIC.matcher(cell.text()).matches()) {
            return cents(new BigDecimal(cell.text().replace(',', '.')), cell.text());
        }
        String text = WHOLE_CROWNS.matcher(cell.text()).replaceFirst("");
        Matcher ambiguous = AMBIGUOUS.matcher(text);
        boolean grouped = decimalMark != UNKNOWN
                && ambiguous.matches()
                && ambiguous.group(2).charAt(0) != decimalMark;
        return Money.parseFromFile(grouped ? ambiguous.group(1) + ambiguous.group(3) : text);
    }

    /** Returns whether the cell is empty, a dash, a currency symbol alone, or words such as 'no reserve'. */
    static boolean isEmpty(Row.Cell cell) {
        return NOTHING.matcher(cell.text()).matches();
    }

    /** Returns whether the cell is {@link #isEmpty empty} or zero, as spreadsheets often write an empty cell. */
    static boolean isEmptyOrZero(Row.Cell cell) {
        return isEmpty(cell) || ZERO.matcher(Digits.toAscii(cell.text())).matches();
    }

    /** Returns a price such as '$5 each' or '40 per person' without those words, and any other cell as it is. */
    static Row.Cell withoutUnit(Row.Cell cell) {
        String amount = UNIT.matcher(cell.text()).replaceFirst("").replaceFirst("\\h+$", "");
        Row.Cell bare = new Row.Cell(amount, cell.number(), cell.kind(), cell.merged());
        return Content.isNumber(bare) ? bare : cell;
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
