/**
 * Reads lists of lots as clubs and schools keep them in spreadsheets, so that they can be reviewed before anything is
 * sold.
 *
 * <p>{@link org.gavel.node.lists.LotsFile} reads a text or a workbook into tables and chooses one. {@code TableHeader}
 * finds its header. {@code Columns} gives each column a meaning by its words ({@code Vocabulary}, {@code columns.txt})
 * and its cells ({@code Content}), or asks. {@code Layout} tells lots from headings and totals, {@code LotRows}
 * converts them, and {@code Prices} infers the decimal mark from the whole list. {@code GuestRows} reads a guest list
 * through the same steps, with {@code ContactCells}.
 *
 * <p>An ambiguous amount is an error and is never guessed. No row is skipped silently, and all mistakes are reported at
 * once.
 *
 * <p>The limits are {@code LotList.LOTS_MAX} and {@code LotsFile.FILE_BYTES_MAX}. {@code LotsFileTest} tests this
 * package.
 */
package org.gavel.node.lists;
