package org.gavel.node.lists;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.client.prompts.PaperSheet;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.lists.workbook.Workbook;
import org.gavel.node.lists.workbook.WorkbookException;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.money.AmountNotation;

/** Reads a list of lots, guests or paper bids in the format in which its organiser saved it. */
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
     * @param loneTitles what the rows are that may be lots or headings, or null to ask
     * @param advice how the user can choose other meanings
     */
    public record Hints(
            String sheet,
            Charset encoding,
            char decimalMark,
            Map<String, Meaning> columns,
            LoneTitles loneTitles,
            Advice advice) {
        public static final Hints NONE = Hints.of(null, null, (char) 0, Map.of());

        public Hints {
            columns = Collections.unmodifiableMap(new LinkedHashMap<>(columns));
        }

        /** Creates the hints of a command. */
        public static Hints of(String sheet, Charset encoding, char decimalMark, Map<String, Meaning> columns) {
            return new Hints(sheet, encoding, decimalMark, columns, null, Advice.OPTIONS);
        }

        public Hints with(Advice other) {
            return new Hints(sheet, encoding, decimalMark, columns, loneTitles, other);
        }

        public Hints with(LoneTitles other) {
            return new Hints(sheet, encoding, decimalMark, columns, other, advice);
        }
    }

    /**
     * The table that holds the list, with the meanings of its columns.
     *
     * @param name names the file and its sheet
     * @param typed the lines from which the table was made, or null if it was saved as a table
     */
    private record Found(String name, Columns columns, Reading reading, TypedLines typed) {}

    private LotsFile() {}

    /**
     * Reads a list.
     *
     * @throws LotsFileException with every mistake, by row and column
     */
    public static LotList read(Path file, Hints hints) throws LotsFileException {
        Found found = find(file, hints, ListKind.LOTS);
        return new LotRows(found.columns(), hints.decimalMark(), hints.loneTitles())
                .list(found.name(), found.reading());
    }

    /**
     * Reads a guest list, which has names and usually paddles.
     *
     * @throws LotsFileException with every mistake, by row and column
     */
    public static GuestList readGuests(Path file, Hints hints) throws LotsFileException {
        Found found = find(file, hints, ListKind.GUESTS);
        return new GuestRows(found.columns()).list(found.name(), found.reading());
    }

    /**
     * Reads paper bids. Mistakes in single lines are part of the result.
     *
     * @param currency the sale's currency
     * @throws LotsFileException if the file or its header cannot be read
     */
    public static PaperSheet readBids(Path file, String currency, AmountNotation notation) throws LotsFileException {
        Found found = find(file, Hints.NONE.with(Advice.FILE), ListKind.BIDS);
        PaperSheet sheet = bids(found, currency, notation);
        if (sheet.bids().isEmpty() && sheet.mistakes().isEmpty()) {
            throw new LotsFileException(found.name() + " has no bids; " + TypedLines.REMEDY);
        }
        return sheet;
    }

    /** Reads paper bids that were typed or pasted, in the same way as those of a file. */
    public static PaperSheet parseBids(String text, String currency, AmountNotation notation) throws LotsFileException {
        String name = "the text";
        try {
            Found found = inText(new TextTable(text), name, Hints.NONE.with(Advice.FILE), ListKind.BIDS);
            return bids(checked(found), currency, notation);
        } catch (IOException e) {
            throw new LotsFileException(name + " cannot be read (" + e.getMessage() + ")", e);
        }
    }

    private static PaperSheet bids(Found found, String currency, AmountNotation notation) {
        BidRows rows = new BidRows(found.columns(), currency);
        return found.typed() == null
                ? rows.ofTable(found.reading())
                : rows.ofTyped(found.typed(), found.reading(), notation);
    }

    private static Found find(Path file, Hints hints, ListKind kind) throws LotsFileException {
        String name = SystemText.name(file);
        try {
            if (Files.isDirectory(file)) {
                throw new LotsFileException(name + " is a folder; choose the list file inside it");
            }
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new LotsFileException(name + " is " + (Files.size(file) >> 20) + " MB, but the limit is "
                        + (FILE_BYTES_MAX >> 20) + " MB; save the list without pictures");
            }
            return checked(
                    Workbook.isWorkbook(file)
                            ? inWorkbook(file, name, hints, kind)
                            : inText(new TextTable(file, hints.encoding(), hints.advice()), name, hints, kind));
        } catch (WorkbookException e) {
            throw new LotsFileException(name + " " + e.getMessage(), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new LotsFileException(
                    name + " cannot be read (" + (e instanceof IOException io ? FileTrouble.reason(io) : e.getMessage())
                            + ")",
                    e);
        }
    }

    /** Refuses a table that is empty or leaves a question. Typed lines without a header are judged one by one. */
    private static Found checked(Found found) throws LotsFileException {
        Columns columns = found.columns();
        if (found.typed() != null && columns.header().firstRow() == 0) {
            return found;
        }
        if (columns.rows().isEmpty()) {
            throw new LotsFileException(
                    found.name()
                            + (columns.header().firstRow() == 0 ? " is empty" : " has nothing below its header row"),
                    found.reading());
        }
        if (!columns.questions().isEmpty()) {
            throw new LotsFileException(found.name(), columns.questions(), found.reading());
        }
        return found;
    }

    /** Picks the separator that gives the best header, or else the most regular rows. */
    private static Found inText(TextTable text, String name, Hints hints, ListKind kind) throws IOException {
        Columns best = text.readings().stream()
                .map(table -> new Columns(table, kind, hints.columns(), hints.advice()))
                .max(Comparator.comparingInt(
                                (Columns columns) -> columns.header().score())
                        .thenComparingLong(columns -> columns.table().regularRows()))
                .orElseThrow();
        if (kind == ListKind.BIDS
                && (best.header().score() == 0 || best.header().names().size() == 1)) {
            return inTyped(text, name);
        }
        return new Found(name, best, best.reading(List.of(), text.decoding()), null);
    }

    private static Found inTyped(TextTable text, String name) {
        TypedLines typed = TypedLines.of(text.text());
        Columns columns = new Columns(typed.table(), ListKind.BIDS, Map.of(), Advice.FILE);
        return new Found(name, columns, columns.reading(List.of(), text.decoding()), typed);
    }

    /** Picks the sheet that is most clearly a list, and asks if another is as clearly one. */
    private static Found inWorkbook(Path file, String name, Hints hints, ListKind kind)
            throws IOException, WorkbookException, LotsFileException {
        Workbook workbook = Workbook.read(file, hints.sheet());
        List<Columns> sheets = workbook.sheets().stream()
                .map(sheet -> new Table(
                        sheet.name(),
                        (char) 0,
                        sheet.rows(),
                        Stream.concat(workbook.notes().stream(), sheet.notes().stream())
                                .toList(),
                        0))
                .map(table -> new Columns(table, kind, hints.columns(), hints.advice()))
                .toList();
        Columns best = sheets.stream()
                .max(Comparator.comparing(LotsFile::likeness)
                        .thenComparing(columns -> !columns.rows().isEmpty())
                        .thenComparingInt(columns -> columns.header().score()))
                .orElseThrow(() -> new LotsFileException(name + " has no visible sheet"));
        Reading reading = best.reading(workbook.names(), Decoding.NONE);
        List<String> close = sheets.stream()
                .filter(sheet -> likeness(sheet) == likeness(best) && likeness(sheet) != Likeness.NONE)
                .map(sheet -> sheet.table().sheet())
                .toList();
        if (close.size() > 1) {
            ListQuestion question = new ListQuestion(
                    ListQuestion.Topic.SHEET,
                    "has several sheets that could be the list: "
                            + close.stream().map(sheet -> "'" + sheet + "'").collect(Collectors.joining(", ")),
                    hints.advice().chooseSheet(reading.sheet()),
                    List.of());
            throw new LotsFileException(name, List.of(question), reading);
        }
        return new Found(name + ", sheet '" + reading.sheet() + "'", best, reading, null);
    }

    /** Says how clearly a sheet is the wanted kind of list. */
    private enum Likeness {
        NONE,
        POSSIBLE,
        /** The sheet has names and prices under vague headers, as a list of ticket holders has too. */
        PRICED,
        CLEAR
    }

    private static Likeness likeness(Columns sheet) {
        if (sheet.rows().isEmpty() || !sheet.has(Meaning.TITLE) && !sheet.has(Meaning.PADDLE) && !sheet.hasNames()) {
            return Likeness.NONE;
        }
        boolean clear = sheet.isDefinite(Meaning.START_PRICE)
                || sheet.has(Meaning.RESERVE)
                || sheet.hasLimitBesideFixedPrice()
                || sheet.isDefinite(Meaning.TITLE) && (sheet.isDefinite(Meaning.LOT) || sheet.has(Meaning.START_PRICE))
                || sheet.has(Meaning.PADDLE) && sheet.questions().isEmpty();
        if (clear) {
            return Likeness.CLEAR;
        }
        return sheet.has(Meaning.START_PRICE) ? Likeness.PRICED : Likeness.POSSIBLE;
    }
}
