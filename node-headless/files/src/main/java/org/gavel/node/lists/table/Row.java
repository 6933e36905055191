package org.gavel.node.lists.table;

import java.math.BigDecimal;
import java.util.List;
import org.gavel.protocol.text.Digits;

/**
 * One row of a spreadsheet.
 *
 * @param number counts from 1, as the spreadsheet does
 */
public record Row(int number, List<Cell> cells) {
    public static final Cell EMPTY = Cell.of("", null);

    /** Says what a cell holds. */
    public enum Kind {
        /** Text, which includes every cell of a text file and the empty cell. */
        TEXT,
        NUMBER,
        /** A number that is shown as a percentage. The cell's number is 0.1 if it shows 10%. */
        PERCENT,
        /** A date or a time. The cell has no number. */
        DATE,
        /** An error value, such as #N/A. */
        ERROR,
        /** A picture or another object that is placed in the cell. The cell's text is a stand-in error value. */
        PICTURE,
        /** A formula that was saved without its result. The cell's text is the formula. */
        NO_RESULT
    }

    /**
     * One cell.
     *
     * @param text the trimmed text as the spreadsheet shows it, which is empty for an empty cell
     * @param number the value of a number or percentage, otherwise null
     * @param merged true if the cell repeats the value of a merged cell that begins in a row above
     */
    public record Cell(String text, BigDecimal number, Kind kind, boolean merged) {
        public static Cell of(String text, BigDecimal number) {
            return new Cell(text, number, number == null ? Kind.TEXT : Kind.NUMBER, false);
        }

        public boolean isEmpty() {
            return text.isEmpty();
        }

        /** Returns this cell with the digits of every script in ASCII. */
        public Cell withAsciiDigits() {
            return new Cell(Digits.toAscii(text), number, kind, merged);
        }
    }

    /** Returns a cell. The cell is empty beyond the last column and for a missing column (-1). */
    public Cell cell(int column) {
        return column < 0 || column >= cells.size() ? EMPTY : cells.get(column);
    }

    public long filled() {
        return cells.stream().filter(cell -> !cell.isEmpty()).count();
    }

    /** Returns a column's name in a spreadsheet: A for 0 and AA for 26. */
    public static String columnName(int column) {
        return (column < 26 ? "" : columnName(column / 26 - 1)) + (char) ('A' + column % 26);
    }
}
