package org.gavel.node.lists;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.text.Digits;

/**
 * Judges a row of a text that has more cells than the list has columns. Empty cells at its end are harmless, unless an
 * unquoted separator may have split a cell and pushed them there. Nobody types a tab into a cell.
 */
final class SurplusCells {
    private static final Pattern THOUSANDS = Pattern.compile("\\D*[1-9]\\d{0,2},\\d{3}(?:\\.\\d+)?\\D*");

    private enum Shape {
        EMPTY,
        NUMBER,
        TEXT;

        static Shape of(Row.Cell cell) {
            if (cell.isEmpty()) {
                return EMPTY;
            }
            return Content.isNumber(cell) ? NUMBER : TEXT;
        }
    }

    private record Place(int column, Shape shape) {}

    private final Columns columns;
    private final int width;
    private final int regularWidth;
    /** What each column holds in the rows that have no surplus. */
    private final Set<Place> usual = new HashSet<>();

    SurplusCells(Columns columns, int width, int usualWidth) {
        this.columns = columns;
        this.width = width;
        regularWidth = Math.max(width, usualWidth);
        for (Row row : columns.rows()) {
            if (row.filled() > 1 && row.cells().size() <= regularWidth) {
                IntStream.range(0, row.cells().size()).forEach(i -> usual.add(new Place(i, Shape.of(row.cell(i)))));
            }
        }
    }

    /** Returns whether some of the row's values may be in the wrong columns. */
    boolean mayBeShifted(Row row) {
        List<Row.Cell> cells = row.cells();
        return cells.stream().skip(width).anyMatch(cell -> !cell.isEmpty())
                || columns.table().separator() != '\t'
                        && cells.size() > regularWidth
                        && IntStream.range(0, width - 1).anyMatch(i -> mayBeSplit(row, i));
    }

    /** One surplus cell is just what a split leaves, so then any two values may be the halves, as in 'Port, 1985'. */
    private boolean mayBeSplit(Row row, int column) {
        Row.Cell left = row.cell(column);
        Row.Cell right = row.cell(column + 1);
        if (left.isEmpty() || right.isEmpty()) {
            return false;
        }
        if (Content.isNumber(left)
                && Content.isNumber(right)
                && THOUSANDS
                        .matcher(Digits.toAscii(left.text() + columns.table().separator() + right.text()))
                        .matches()) {
            return true;
        }
        boolean halves =
                row.cells().size() == regularWidth + 1 || Shape.of(left) == Shape.TEXT && Shape.of(right) == Shape.TEXT;
        return halves && IntStream.range(column + 1, width).allMatch(i -> fits(row.cell(i + 1), i));
    }

    /** Any cell may be empty, except a start price in a list that gives all the others. */
    private boolean fits(Row.Cell cell, int column) {
        return usual.contains(new Place(column, Shape.of(cell)))
                || cell.isEmpty() && !columns.letter(Meaning.START_PRICE).equals(Row.columnName(column))
                || !cell.isEmpty()
                        && !usual.contains(new Place(column, Shape.NUMBER))
                        && !usual.contains(new Place(column, Shape.TEXT));
    }
}
