package org.gavel.node.lists.table;

import java.util.List;

/**
 * One sheet of a workbook, as the spreadsheet shows it.
 *
 * @param rows the visible rows that are not empty; the cells of hidden columns are empty
 * @param notes sentences about what the sheet hides, which belong in the report if this sheet is used
 */
public record Sheet(String name, List<Row> rows, List<String> notes) {
    public Sheet {
        rows = List.copyOf(rows);
        notes = List.copyOf(notes);
    }
}
