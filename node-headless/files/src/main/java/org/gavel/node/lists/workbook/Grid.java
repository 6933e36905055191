package org.gavel.node.lists.workbook;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.gavel.node.lists.table.Row;
import org.gavel.node.lists.table.Row.Cell;
import org.gavel.node.lists.table.Sheet;
import org.gavel.protocol.text.PlainText;

/** Collects the filled cells of a sheet, and leaves out what the sheet hides. Formatted empty cells take no memory. */
final class Grid {
    static final int COLUMNS_MAX = 256;
    private static final int NAMED_MAX = 10;

    private final Archive archive;
    private final NavigableMap<Integer, List<Cell>> rows = new TreeMap<>();
    private final Set<Integer> hiddenRows = new TreeSet<>();
    private final BitSet hiddenColumns = new BitSet();
    private boolean tooWide;

    Grid(Archive archive) {
        this.archive = archive;
    }

    void put(int row, int column, Cell cell) throws WorkbookException {
        if (cell.isEmpty()) {
            return;
        }
        if (column >= COLUMNS_MAX) {
            tooWide = true;
            archive.count(Limit.CELLS, 1);
            return;
        }
        List<Cell> cells = rows.computeIfAbsent(row, number -> new ArrayList<>());
        int added = Math.max(0, column + 1 - cells.size());
        Limit.ROWS_OF_A_SHEET.check(rows.size());
        archive.count(Limit.CELLS, Math.max(1, added));
        archive.count(Limit.SHOWN_CHARS, cell.text().length());
        cells.addAll(Collections.nCopies(added, Row.EMPTY));
        cells.set(column, cell);
    }

    /** Hides a row whose cells have been put. */
    void hideRow(int row) {
        if (rows.containsKey(row)) {
            hiddenRows.add(row);
        }
    }

    void hideColumns(int first, int last) {
        if (first >= 0 && first <= last && first < COLUMNS_MAX) {
            hiddenColumns.set(first, Math.min(last, COLUMNS_MAX) + 1);
        }
    }

    /**
     * Merges a range whose cells have been put. Its value appears in its first visible column, in each row that has
     * values of its own. The values that the range covers disappear.
     */
    void merge(int top, int bottom, int left, int right) throws WorkbookException {
        Cell value = new Row(top, rows.getOrDefault(top, List.of())).cell(left);
        int shownIn = Math.min(hiddenColumns.nextClearBit(left), right);
        boolean repeated = false;
        for (Map.Entry<Integer, List<Cell>> row :
                rows.subMap(top, true, bottom, true).entrySet()) {
            List<Cell> cells = row.getValue();
            archive.count(Limit.CELLS, 1);
            for (int column = left; column <= right && column < cells.size(); column++) {
                cells.set(column, Row.EMPTY);
            }
            if (!repeated || cells.stream().anyMatch(cell -> !cell.isEmpty())) {
                put(row.getKey(), shownIn, new Cell(value.text(), value.number(), value.kind(), repeated));
            }
            repeated |= !hiddenRows.contains(row.getKey());
        }
    }

    Sheet toSheet(String name) {
        List<Row> shown = new ArrayList<>();
        Map<Integer, String> hiddenHeaders = new TreeMap<>();
        rows.keySet().removeAll(hiddenRows);
        rows.forEach((number, cells) -> {
            hiddenColumns.stream()
                    .filter(column ->
                            column < cells.size() && !cells.get(column).isEmpty())
                    .forEach(column -> hiddenHeaders.putIfAbsent(
                            column, cells.set(column, Row.EMPTY).text()));
            if (cells.stream().anyMatch(cell -> !cell.isEmpty() && !cell.merged())) {
                shown.add(new Row(number, List.copyOf(cells)));
            }
        });
        return new Sheet(name, shown, notes(hiddenHeaders));
    }

    private List<String> notes(Map<Integer, String> hiddenHeaders) {
        List<String> notes = new ArrayList<>();
        if (!hiddenRows.isEmpty()) {
            notes.add(leftOut("row", hiddenRows.stream().map(String::valueOf).toList()));
        }
        if (!hiddenHeaders.isEmpty()) {
            notes.add(leftOut(
                    "column",
                    hiddenHeaders.entrySet().stream()
                            .map(header ->
                                    Row.columnName(header.getKey()) + " (" + PlainText.line(header.getValue()) + ")")
                            .toList()));
        }
        if (tooWide) {
            notes.add("the cells to the right of column " + Row.columnName(COLUMNS_MAX - 1) + " were left out");
        }
        return notes;
    }

    private static String leftOut(String noun, List<String> names) {
        return "the hidden " + noun + (names.size() == 1 ? " " : "s ")
                + names.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : "")
                + (names.size() == 1 ? " was" : " were") + " left out";
    }
}
