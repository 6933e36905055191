package org.gavel.node.lists;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.gavel.node.lists.table.Row;

/**
 * Describes how a list was read: which sheet, and which column became what.
 *
 * @param sheets the names of a workbook's visible sheets, or none for a text file
 * @param sheet the name of the sheet that was read, or null for a text file
 * @param headerRow the number of the header row, or 0 if the list has none
 * @param columns the columns that have a header or any content, from left to right
 * @param rows the rows below the header that are not empty
 */
public record Reading(
        List<String> sheets, String sheet, int headerRow, List<Column> columns, List<Row> rows, Decoding decoding) {
    /** Stands for a list that did not come from a file, or a file that has no table. */
    public static final Reading NONE = new Reading(List.of(), null, 0, List.of(), List.of(), Decoding.NONE);

    /**
     * One column of the list.
     *
     * @param index the column's position, counted from 0
     * @param header the header on one line, which is empty if the column has none
     * @param meaning what the column became, or {@link Meaning#IGNORE}
     * @param undecided true if the column holds amounts of an unknown meaning, which only the user may leave out
     */
    public record Column(int index, String header, Meaning meaning, boolean undecided) {
        /** Returns the column's letter in a spreadsheet. */
        public String letter() {
            return Row.columnName(index);
        }

        /** Returns the key that identifies this column in {@link LotsFile.Hints#columns()}, whatever its header. */
        public String key() {
            return "column " + letter();
        }

        /** Returns the header, or the letter if there is no header. */
        public String label() {
            return header.isEmpty() ? key() : header;
        }
    }

    public Reading {
        sheets = List.copyOf(sheets);
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    /** Returns whether a column has this meaning. */
    public boolean has(Meaning meaning) {
        return columns.stream().anyMatch(column -> column.meaning() == meaning);
    }

    /** Returns the text in a row under the column with this meaning, which is empty if there is no such column. */
    public String text(int rowNumber, Meaning meaning) {
        return columns.stream()
                .filter(column -> column.meaning() == meaning)
                .flatMap(column -> rows.stream()
                        .filter(row -> row.number() == rowNumber)
                        .map(row -> row.cell(column.index()).text()))
                .findFirst()
                .orElse("");
    }

    /** Returns lines that name the sheet, the meaning of each column, and the sheets and columns that were left out. */
    public List<String> report() {
        List<String> lines = new ArrayList<>();
        if (sheet != null) {
            List<String> others =
                    sheets.stream().filter(name -> !name.equals(sheet)).toList();
            lines.add("sheet: " + sheet + (others.isEmpty() ? "" : " (not read: " + String.join(", ", others) + ")"));
        }
        String used = columns.stream()
                .filter(column -> column.meaning() != Meaning.IGNORE)
                .map(column -> column.label() + " = " + column.meaning().words())
                .collect(Collectors.joining(", "));
        if (!used.isEmpty()) {
            lines.add("columns: " + used);
        }
        String ignored = columns.stream()
                .filter(column -> column.meaning() == Meaning.IGNORE)
                .map(Column::label)
                .collect(Collectors.joining(", "));
        if (!ignored.isEmpty()) {
            lines.add("ignored columns: " + ignored);
        }
        return lines;
    }
}
