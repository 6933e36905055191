package org.gavel.node.lists;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.gavel.node.files.LineLimit;
import org.gavel.node.files.SavedText;
import org.gavel.node.lists.table.Row;

/** Reads a list that was saved as text: CSV with any common separator, or TSV, in Unicode or a legacy code page. */
final class TextTable {
    /** The first separator wins a tie. Commas come last, because they also occur in amounts and titles. */
    private static final List<Character> SEPARATORS = List.of('\t', ';', '|', ',');
    /** This line is added to the text. If it does not come back as a row, a quote was left open. */
    private static final String END = "end of the list";
    /** Excel's optional first line declares the separator and is not a row of the list. */
    private static final String SEPARATOR_LINE = "sep=";

    /** A spreadsheet that has formatted whole columns saves a million rows like this. */
    private static final Pattern EMPTY_ROW = Pattern.compile("(?:[\\t;|, ]|\"\")*+");

    /** A row of a list is far shorter, even if a spreadsheet has padded it to its last column. */
    private static final int LINE_CHARS_MAX = 1_000_000;
    /** A workbook has the same limit. */
    private static final int CELLS_MAX = 200_000;

    private final String text;
    private final Decoding decoding;

    /**
     * Reads a file. If the encoding is detected, a byte that it lacks is reported when its cell is read.
     *
     * @param chosen the file's encoding, or null to detect it
     */
    TextTable(Path file, Charset chosen, Advice advice) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            // Only empty rows can make a list longer than this, so the rest need not be in memory.
            byte[] head = in.readNBytes(SavedText.CHARS_MAX);
            Charset encoding = chosen == null ? SavedText.encodingOf(head) : chosen;
            CodingErrorAction onError = chosen == null ? CodingErrorAction.REPLACE : CodingErrorAction.REPORT;
            CharsetDecoder decoder =
                    encoding.newDecoder().onMalformedInput(onError).onUnmappableCharacter(onError);
            InputStream whole = new SequenceInputStream(new ByteArrayInputStream(head), in);
            try {
                text = withoutPadding(LineLimit.of(SavedText.lines(whole, decoder), LINE_CHARS_MAX));
            } catch (CharacterCodingException e) {
                throw new IOException("it is not text in " + encoding.name() + "; " + advice.chooseEncoding(), e);
            }
            decoding = Decoding.of(text, encoding, chosen == null, advice);
        }
    }

    /** Takes a text that was typed or pasted. */
    TextTable(String typed) throws IOException {
        text = withoutPadding(new BufferedReader(new StringReader(typed)));
        decoding = Decoding.NONE;
    }

    /** Shrinks each empty row to its line break, which keeps the numbers of the rows, and drops those at the end. */
    private static String withoutPadding(BufferedReader in) throws IOException {
        StringBuilder text = new StringBuilder();
        int emptyRows = 0;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (EMPTY_ROW.matcher(line).matches()) {
                emptyRows++;
            } else if (text.length() + emptyRows + line.length() > SavedText.CHARS_MAX) {
                throw new IOException("it has more than " + SavedText.CHARS_MAX + " characters; is it the right file?");
            } else {
                text.append("\n".repeat(emptyRows)).append(line).append('\n');
                emptyRows = 0;
            }
        }
        return text.toString();
    }

    String text() {
        return text;
    }

    Decoding decoding() {
        return decoding;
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
        long cells = 0;
        try (CSVParser parser = CSVParser.parse(new StringReader(csv + "\n" + END), format)) {
            for (CSVRecord record : parser) {
                cells += record.stream().filter(value -> !value.isBlank()).count();
                if (cells > CELLS_MAX) {
                    throw new IOException(
                            String.format(Locale.ROOT, "it has more than %,d cells; is it the right file?", CELLS_MAX));
                }
                Row row = new Row(
                        (int) record.getRecordNumber(),
                        Arrays.stream(record.values())
                                .map(value -> value.isBlank() ? Row.EMPTY : Row.Cell.of(value.strip(), null))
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
                null,
                separator,
                closed ? rows.subList(0, rows.size() - 1) : rows,
                decoding.note().stream().toList(),
                closed ? 0 : last.number());
    }
}
