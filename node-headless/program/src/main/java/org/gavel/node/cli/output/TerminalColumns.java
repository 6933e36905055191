package org.gavel.node.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.gavel.protocol.money.Money;
import org.jline.utils.AttributedString;

/**
 * Aligns table columns by their width in a terminal, where a Chinese character takes two cells and a combining accent
 * none.
 */
public final class TerminalColumns {
    static final int CELL_WIDTH_MAX = 60;
    private static final int GAP = 2;

    private TerminalColumns() {}

    /** Returns one line per row. All rows must have the same length, and the first is the header. */
    public static List<String> aligned(List<List<String>> rows) {
        return padded(rows.stream()
                .map(row -> row.stream().map(TerminalColumns::cell).toList())
                .toList());
    }

    /** Does the same without shortening any cell, for values such as paths that are useless unless whole. */
    public static List<String> alignedWhole(List<List<String>> rows) {
        return padded(rows.stream()
                .map(row -> row.stream().map(Tables::plain).toList())
                .toList());
    }

    private static List<String> padded(List<List<String>> cut) {
        int[] widths = new int[cut.get(0).size()];
        for (List<String> row : cut) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], width(row.get(i)));
            }
        }
        List<String> lines = new ArrayList<>();
        for (List<String> row : cut) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(row.get(i)).append(" ".repeat(widths[i] - width(row.get(i)) + GAP));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    /** Aligns a table whose columns after the first {@code alwaysShown} are left out if they have only a header. */
    public static List<String> aligned(List<List<String>> rows, int alwaysShown) {
        List<Integer> shown = IntStream.range(0, rows.get(0).size())
                .filter(column -> column < alwaysShown
                        || rows.stream().skip(1).anyMatch(row -> !row.get(column)
                                .isEmpty()))
                .boxed()
                .toList();
        return aligned(
                rows.stream().map(row -> shown.stream().map(row::get).toList()).toList());
    }

    /** Returns the cell for an amount, which is empty for null. */
    public static String amount(Long cents) {
        return cents == null ? "" : Money.format(cents);
    }

    private static int width(String text) {
        return new AttributedString(text).columnLength();
    }

    private static String cell(String text) {
        String plain = Tables.plain(text);
        return width(plain) <= CELL_WIDTH_MAX
                ? plain
                : new AttributedString(plain).columnSubSequence(0, CELL_WIDTH_MAX - 1) + "~";
    }
}
