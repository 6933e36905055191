package org.gavel.node.catalogue.lots;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.gavel.node.catalogue.lots.table.Row;
import org.gavel.node.text.SavedText;

/** Reads a list that was saved as text: CSV with any common separator, or TSV, in Unicode or a legacy code page. */
final class TextTable {
    /** The first separator wins a tie. Commas come last, because they also occur in amounts and titles. */
    private static final List<Character> SEPARATORS = List.of('\t', ';', '|', ',');
    /** This line is added to the text. If it does not come back as a row, a quote was left open. */
    private static final String END = "end of the list";
    /** Excel's optional first line declares the separator and is not a row of the list. */
    private static final String SEPARATOR_LINE = "sep=";

    private final String text;
    private final List<String> notes = new ArrayList<>();

    /**
     * Reads a file.
     *
     * @param encoding the file's encoding, or null to detect it
     */
    TextTable(Path file, Charset encoding) throws IOException {
        text = encoding != null ? Files.readString(file, encoding).replaceFirst("^\\uFEFF", "") : read(file);
    }

    private String read(Path file) throws IOException {
        try {
            return SavedText.read(file);
        } catch (CharacterCodingException e) {
            byte[] bytes = Files.readAllBytes(file);
            String unicode = new String(bytes, StandardCharsets.UTF_8);
            if (CodePage.isDamagedUnicode(unicode)) {
                return unicode; // A corrupted character is reported when its cell is read.
            }
            Charset page = CodePage.of(bytes)
                    .orElseThrow(
                            () -> new IOException(
                                    "its character encoding was not recognised; save it as UTF-8, or use --encoding on the command line"));
            notes.add("read as " + page.displayName()
                    + "; if characters look wrong, save the list as UTF-8, or use --encoding on the command line");
            return new String(bytes, page);
        }
    }

    /** Parses the text once for each possible separator. The caller picks the result whose header fits best. */
    List<Table> readings() throws IOException {
        if (text.regionMatches(true, 0, SEPARATOR_LINE, 0, SEPARATOR_LINE.length())
                && text.length() > SEPARATOR_LINE.length() + 1) {
            int end = text.indexOf('\n');
            return List.of(
                    table(text.substring(end < 0 ? text.length() : end + 1), text.charAt(SEPARATOR_LINE.length())));
        }
        List<Table> readings = new ArrayList<>();
        for (char separator : SEPARATORS) {
            if (text.indexOf(separator) >= 0) {
                readings.add(table(text, separator));
            }
        }
        return readings.isEmpty() ? List.of(table(text, ';')) : readings;
    }

    private Table table(String csv, char separator) throws IOException {
        CSVFormat format = CSVFormat.DEFAULT
                .builder()
                .setDelimiter(separator)
                .setIgnoreEmptyLines(false)
                .setIgnoreSurroundingSpaces(true)
                .setTrailingData(true)
                .setLenientEof(true)
                .get();
        List<Row> rows = new ArrayList<>();
        try (CSVParser parser = CSVParser.parse(new StringReader(csv + "\n" + END), format)) {
            for (CSVRecord record : parser) {
                Row row = new Row(
                        (int) record.getRecordNumber(),
                        Arrays.stream(record.values())
                                .map(value -> value.isBlank() ? Row.EMPTY : new Row.Cell(value.strip(), null))
                                .toList());
                if (row.filled() > 0) {
                    rows.add(row);
                }
                if (rows.size() > LotsFile.ROWS_MAX + 1) {
                    throw new IOException("it has more than " + LotsFile.ROWS_MAX
                            + " rows, and a sale cannot have more than " + LotList.LOTS_MAX + " lots");
                }
            }
        }
        Row last = rows.get(rows.size() - 1);
        boolean closed = last.cell(0).text().equals(END);
        return new Table(
                null, separator, closed ? rows.subList(0, rows.size() - 1) : rows, notes, closed ? 0 : last.number());
    }
}
