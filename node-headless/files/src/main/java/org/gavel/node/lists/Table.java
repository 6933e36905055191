package org.gavel.node.lists;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.gavel.node.lists.table.Row;

/**
 * One way to see a file as rows: a sheet of a workbook, or a text that is split at one separator.
 *
 * @param sheet the sheet's name, or null for a text
 * @param separator the separator of a text, or 0 for a sheet
 * @param rows the rows that are not empty
 * @param unclosedRow the row in which a quote is opened that the text never closes, or 0
 */
record Table(String sheet, char separator, List<Row> rows, List<String> notes, int unclosedRow) {
    boolean isText() {
        return sheet == null;
    }

    /** Returns the commonest number of cells in these rows, and the smaller one of a tie. */
    static int usualWidth(List<Row> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(row -> row.cells().size(), TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(0);
    }

    /** Counts the rows that have the usual number of cells, if that is more than one. */
    long regularRows() {
        int width = usualWidth(rows);
        return rows.stream()
                .filter(row -> width > 1 && row.cells().size() == width)
                .count();
    }
}
