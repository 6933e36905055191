package org.gavel.node.lists;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gavel.node.lists.table.Row;

/**
 * Finds an amount such as $1,200 that was typed without quotes into a comma-separated list. If the row leaves out its
 * last cell, it still has the right number of cells, so only the content shows the mistake: the amount is lower than
 * the others in its column, and three digits follow it where the other rows have no plain number.
 */
final class SplitAmounts {
    private static final Pattern SPLIT = Pattern.compile("[A-Z]{0,2}\\p{Sc}\\h?[1-9]\\d{0,2},\\d{3}(?:\\.\\d\\d)?");
    private static final Pattern PLAIN_NUMBER = Pattern.compile("\\d[\\d.,]*");
    private static final Pattern UNITS = Pattern.compile("\\D*(\\d{1,3})(?:\\.\\d\\d?)?");

    private SplitAmounts() {}

    /** Records a mistake for each amount that appears to be split. */
    static void report(Columns columns, Findings findings) {
        if (columns.table().separator() == ',') {
            columns.kind().meanings().stream()
                    .filter(Meaning::isAmount)
                    .forEach(meaning -> report(columns, findings, meaning));
        }
    }

    private static void report(Columns columns, Findings findings, Meaning meaning) {
        Map<Boolean, List<Row>> bySuspicion = findings.rows().stream()
                .filter(row -> Content.isNumber(columns.in(row, meaning)))
                .collect(Collectors.partitioningBy(
                        row -> SPLIT.matcher(joined(columns, row, meaning)).matches()));
        List<Row> others = bySuspicion.get(false);
        if (others.stream()
                .anyMatch(row ->
                        PLAIN_NUMBER.matcher(columns.after(row, meaning).text()).matches())) {
            return;
        }
        int lowest = others.stream()
                .mapToInt(row -> units(columns.in(row, meaning)))
                .min()
                .orElse(0);
        for (Row row : bySuspicion.get(true)) {
            if (units(columns.in(row, meaning)) < lowest) {
                String first = columns.in(row, meaning).text();
                findings.mistake(
                        row,
                        meaning,
                        "'" + first + "' and '" + columns.after(row, meaning).text()
                                + "' look like one amount that a comma has split; write \""
                                + joined(columns, row, meaning)
                                + "\" in quotes, or " + first + ".00 if they are separate");
            }
        }
    }

    private static String joined(Columns columns, Row row, Meaning meaning) {
        return columns.in(row, meaning).text() + ","
                + columns.after(row, meaning).text();
    }

    /** Returns the whole units of an amount below 1,000. Any other amount counts as higher than those. */
    private static int units(Row.Cell cell) {
        Matcher units = UNITS.matcher(cell.text());
        return units.matches() ? Integer.parseInt(units.group(1)) : Integer.MAX_VALUE;
    }
}
