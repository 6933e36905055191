package org.gavel.node.lists;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.client.prompts.PaperSheet.Mistake;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.text.Digits;

/**
 * Paper bids as people type them, with three values on each line. Every line may have its own separator, even a space.
 *
 * @param mistakes the lines that cannot be split into three values
 */
record TypedLines(Table table, List<Mistake> mistakes) {
    static final String REMEDY = "give the lot, the paddle and the amount, such as '12 17 130'";

    private static final String VALUE = "(\"[^\"]*+\"|[^\\h,;|\"]++)";
    private static final String SEPARATOR = "(\\h*+[,;|]\\h*+|\\h++)";
    private static final Pattern LINE =
            Pattern.compile("[\\h,;|]*+" + VALUE + SEPARATOR + VALUE + SEPARATOR + "(\"[^\"]*+\"|[^\"]++)[\\h,;|]*+");
    private static final Pattern EMPTY = Pattern.compile("[\\h,;|]*+|(?i:sep=.)");
    private static final Pattern TRAILING_SEPARATORS = Pattern.compile("(?<![\\h,;|])[\\h,;|]++$");
    /** A space between digits may separate two amounts, as a sheet lists them. */
    private static final Pattern TWO_VALUES = Pattern.compile("\\d +\\d|[\\t;|]");

    static TypedLines of(String text) {
        List<Row> rows = new ArrayList<>();
        List<Mistake> mistakes = new ArrayList<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            try {
                if (!EMPTY.matcher(line).matches()) {
                    rows.add(new Row(number, cells(line)));
                }
            } catch (IllegalArgumentException e) {
                mistakes.add(new Mistake(number, e.getMessage()));
            }
        }
        return new TypedLines(new Table(null, ' ', rows, List.of(), 0), mistakes);
    }

    private static List<Row.Cell> cells(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches() || parts.group(2).contains(",") != parts.group(4).contains(",")) {
            throw new IllegalArgumentException(REMEDY);
        }
        String last = TRAILING_SEPARATORS.matcher(parts.group(5)).replaceFirst("");
        if (!last.startsWith("\"")
                && (TWO_VALUES.matcher(Digits.toAscii(last)).find()
                        || parts.group(4).contains(",") && last.contains(","))) {
            throw new IllegalArgumentException("'" + last + "' may be two amounts; give one, such as 1250 or 12.50");
        }
        return Stream.of(parts.group(1), parts.group(3), last)
                .map(value -> Row.Cell.of(value.replace("\"", "").strip(), null))
                .toList();
    }
}
