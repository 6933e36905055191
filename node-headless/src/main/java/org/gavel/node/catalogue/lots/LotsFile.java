package org.gavel.node.catalogue.lots;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.catalogue.lots.table.Row;
import org.gavel.node.catalogue.lots.table.Sheet;
import org.gavel.node.catalogue.lots.workbook.Workbook;
import org.gavel.node.catalogue.lots.workbook.WorkbookException;
import org.gavel.node.text.FileTrouble;
import org.gavel.node.text.SystemText;

/** Reads a list of lots in the format in which its organiser saved it. */
public final class LotsFile {
    /** The limit is generous because a workbook may contain pictures. */
    static final long FILE_BYTES_MAX = 64L << 20;
    /** The limit is far above the number of lots, to allow for headings, empty rows and totals. */
    static final int ROWS_MAX = 10 * LotList.LOTS_MAX;

    /**
     * Settings that the user supplies when they cannot be detected from the file.
     *
     * @param sheet the name of a workbook's sheet, or null
     * @param encoding the encoding of a text file, or null
     * @param decimalMark ',' or '.', or 0 to detect it
     * @param columns the meanings that the user chose, by header, by letter or by {@link Reading.Column#key()}
     */
    public record Hints(String sheet, Charset encoding, char decimalMark, Map<String, Meaning> columns) {
        public static final Hints NONE = new Hints(null, null, (char) 0);

        public Hints {
            columns = Collections.unmodifiableMap(new LinkedHashMap<>(columns));
        }

        /** Creates hints that leave the meanings of the columns to the reader. */
        public Hints(String sheet, Charset encoding, char decimalMark) {
            this(sheet, encoding, decimalMark, Map.of());
        }
    }

    private record Found(Columns columns, List<Row> rows) {}

    private LotsFile() {}

    /**
     * Reads a list.
     *
     * @throws LotsFileException with every mistake, by row and column
     */
    public static LotList read(Path file, Hints hints) throws LotsFileException {
        String name = SystemText.name(file);
        try {
            if (Files.isDirectory(file)) {
                throw new LotsFileException(name + " is a folder; choose the list file inside it");
            }
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new LotsFileException(name + " is " + (Files.size(file) >> 20) + " MB, but the limit is "
                        + (FILE_BYTES_MAX >> 20) + " MB; save the list without pictures");
            }
            return read(file, name, hints);
        } catch (IOException | IllegalArgumentException e) {
            throw new LotsFileException(
                    name + " cannot be read (" + (e instanceof IOException io ? FileTrouble.reason(io) : e.getMessage())
                            + ")",
                    e);
        }
    }

    private static LotList read(Path file, String name, Hints hints) throws IOException, LotsFileException {
        List<String> notes = new ArrayList<>();
        List<List<Row>> tables;
        if (Workbook.isWorkbook(file)) {
            try {
                tables = Workbook.read(file, hints.sheet()).sheets().stream().map(Sheet::rows).toList();
            } catch (WorkbookException e) {
                throw new LotsFileException(name + " " + e.getMessage(), e);
            }
        } else {
            TextTable text = new TextTable(file, hints.encoding());
            tables = text.readings();
            notes.addAll(text.notes());
        }
        Found found = best(tables)
                .orElseThrow(() -> new LotsFileException(name
                        + " has no header row; add one above the lots, such as: lot, title, start price, reserve"));
        return new LotRows(found.columns(), found.rows(), hints.decimalMark()).list(name, notes);
    }

    /** Picks the separator or sheet that yields the most recognised columns. */
    private static Optional<Found> best(List<List<Row>> tables) {
        return tables.stream()
                .flatMap(rows -> Columns.find(rows).map(columns -> new Found(columns, rows)).stream())
                .max(Comparator.comparingInt(found -> found.columns().known()));
    }
}
