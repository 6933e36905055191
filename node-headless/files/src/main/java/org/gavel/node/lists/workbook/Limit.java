package org.gavel.node.lists.workbook;

import java.util.Locale;

/** A limit on what a workbook unpacks to. Together, the limits keep the reader within a heap of 128 MB. */
enum Limit {
    UNPACKED_BYTES(64 << 20, "unpacks to more than 64 MB without its pictures"),
    SHEETS(100, "has more than %,d sheets"),
    ROWS_OF_A_SHEET(10_000, "has a sheet with more than %,d filled rows"),
    /** The empty cells to the left of a filled one count too, and a merged range counts again in each row. */
    CELLS(200_000, "has more than %,d cells"),
    SHOWN_CHARS(4_000_000, "has more than %,d characters in its cells"),
    /** Shared strings, styles, merged ranges and references to parts are kept whether or not a cell uses them. */
    DEFINITIONS(300_000, "has more than %,d texts and styles"),
    DEFINED_CHARS(4_000_000, "has more than %,d characters in its texts and styles");

    private final int max;
    private final String excess;

    Limit(int max, String excess) {
        this.max = max;
        this.excess = excess;
    }

    void check(long amount) throws WorkbookException {
        if (amount > max) {
            throw new WorkbookException(String.format(Locale.ROOT, excess, max)
                    + ", which is too much; copy the list into a new workbook, or save its sheet as CSV");
        }
    }
}
