package org.gavel.node.lists;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.node.lists.LotsFileException.Mistake;
import org.gavel.node.lists.table.Row;

/** Collects the mistakes and the skipped rows of one list, and makes the checks that every kind of list needs. */
final class Findings {
    /** At most this many mistakes or rows are listed. The rest are only counted. */
    private static final int LISTED_MAX = 20;

    private static final int QUOTED_CHARS_MAX = 30;
    private static final char DAMAGED = '\ufffd';
    /** A spreadsheet writes its error values into a text file as it shows them. */
    private static final Pattern ERROR_VALUE =
            Pattern.compile("#(?:N/A|NV|(?:REF|VALUE|DIV/0|NUM|NULL|BEZUG|WERT)!|NAME\\?)");

    private final Columns columns;
    private final List<Mistake> mistakes = new ArrayList<>();
    private final TreeMap<Integer, String> skipped = new TreeMap<>();
    private final List<Row> rows = new ArrayList<>();

    Findings(Columns columns) {
        this.columns = columns;
        TableHeader header = columns.header();
        columns.table().rows().stream()
                .filter(row -> row.number() < header.firstRow() && row.filled() > 1)
                .forEach(this::skip);
        int usualWidth = Table.usualWidth(columns.rows());
        int width = header.firstRow() == 0 ? usualWidth : header.names().size();
        SurplusCells surplus = new SurplusCells(columns, width, usualWidth);
        for (Row row : columns.rows()) {
            Optional<TableHeader> repeated =
                    TableHeader.within(row, columns.kind().vocabulary());
            if (columns.table().isText() && hasUnclosedQuote(row, width)) {
                broken(row, "has a quote (\") that is never closed; close it or remove it");
            } else if (repeated.isPresent() && !columns.agreesWith(repeated.get())) {
                broken(
                        row,
                        "begins a second table with other columns; give both tables the same columns, or split the list");
                break;
            } else if (columns.table().isText() && surplus.mayBeShifted(row)) {
                broken(
                        row,
                        "has " + row.cells().size() + " cells, but the list has " + width
                                + " columns; put quotes around a cell that contains the separator, add the missing header, or remove the extra separators");
            } else if (repeated.isEmpty() && !repeatsHeader(row)) {
                rows.add(row);
            }
        }
    }

    private boolean repeatsHeader(Row row) {
        List<String> names = columns.header().names();
        return row.cells().size() == names.size()
                && IntStream.range(0, names.size()).allMatch(column -> TableHeader.oneLine(
                                row.cells().get(column).text())
                        .equals(names.get(column)));
    }

    /** A stray quote runs to the end of the text, or to the next quote. Its cell then holds the rest of its row. */
    private boolean hasUnclosedQuote(Row row, int width) {
        Pattern separator =
                Pattern.compile(Pattern.quote(String.valueOf(columns.table().separator())) + "(?! )");
        for (int column = 0; column < row.cells().size(); column++) {
            List<Long> separators = row.cell(column)
                    .text()
                    .lines()
                    .map(line -> separator.matcher(line).results().count())
                    .toList();
            if (separators.size() > 1
                    && separators.get(0) >= width - 1 - column
                    && separators.stream().mapToLong(Long::longValue).sum() >= Math.max(1, width - 1)) {
                return true;
            }
        }
        return row.number() == columns.table().unclosedRow();
    }

    private void broken(Row row, String what) {
        mistakes.add(new Mistake(row.number(), "", null, what));
    }

    /** Returns the rows below the header, without repeated headers and rows whose cells cannot be told apart. */
    List<Row> rows() {
        return rows;
    }

    /**
     * Returns whether a cell has a value. If it has an error value or a formula without a result, that is a mistake.
     */
    boolean isUsable(Row row, Meaning meaning) {
        Row.Cell cell = columns.in(row, meaning);
        if (cell.kind() == Row.Kind.PICTURE) {
            mistake(row, meaning, "holds a picture or the error " + cell.text() + "; type the value");
            return false;
        }
        if (cell.kind() == Row.Kind.ERROR || ERROR_VALUE.matcher(cell.text()).matches()) {
            mistake(row, meaning, "shows the error " + cell.text() + "; correct the formula, or type the value");
            return false;
        }
        if (cell.kind() == Row.Kind.NO_RESULT) {
            mistake(row, meaning, "has a formula without a result; open the file in a spreadsheet and save it again");
            return false;
        }
        return true;
    }

    /** Returns whether {@link #text} would find no mistake in a cell. */
    static boolean isReadable(Row.Cell cell) {
        return !List.of(Row.Kind.PICTURE, Row.Kind.ERROR, Row.Kind.NO_RESULT).contains(cell.kind())
                && !ERROR_VALUE.matcher(cell.text()).matches()
                && cell.text().indexOf(DAMAGED) < 0;
    }

    /** Returns a cell's text, and records a mistake if the cell is unusable or damaged. */
    String text(Row row, Meaning meaning) {
        String text = Normalizer.normalize(columns.in(row, meaning).text(), Normalizer.Form.NFC)
                .replace('\u00a0', ' ')
                .replace('\u2007', ' ')
                .replace('\u202f', ' ');
        if (isUsable(row, meaning) && text.indexOf(DAMAGED) >= 0) {
            mistake(row, meaning, "contains a corrupted character; retype it");
        }
        return text;
    }

    String line(Row row, Meaning meaning) {
        return TableHeader.oneLine(text(row, meaning));
    }

    void mistake(Row row, Meaning meaning, String what) {
        mistakes.add(new Mistake(row.number(), columns.letter(meaning), columns.name(meaning), what));
    }

    List<Mistake> mistakes() {
        return mistakes;
    }

    void skip(Row row) {
        String text = row.cells().stream()
                .filter(cell -> !cell.isEmpty())
                .map(cell -> TableHeader.oneLine(cell.text()))
                .collect(Collectors.joining(" "));
        boolean cut = text.codePointCount(0, text.length()) > QUOTED_CHARS_MAX;
        skipped.put(row.number(), cut ? text.substring(0, text.offsetByCodePoints(0, QUOTED_CHARS_MAX)) + "..." : text);
    }

    /**
     * Refuses a list that has mistakes.
     *
     * @param name names the file and its sheet
     */
    void requireNoMistakes(String name, Reading reading) throws LotsFileException {
        mistakes.sort(Comparator.comparingInt(Mistake::row));
        List<String> texts = mistakes.stream().map(Mistake::text).toList();
        if (texts.size() == 1) {
            throw new LotsFileException(name + ", " + texts.get(0), reading, mistakes);
        }
        if (!texts.isEmpty()) {
            throw new LotsFileException(
                    name + " has " + texts.size() + " mistakes:\n  " + listed(texts, "\n  "), reading, mistakes);
        }
    }

    /**
     * Returns the notes on the file, its columns and the skipped rows.
     *
     * @param missing what the skipped rows lack, such as 'lot'
     */
    List<String> notes(String missing) {
        List<String> notes = new ArrayList<>(columns.table().notes());
        notes.addAll(columns.notes());
        if (columns.header().firstRow() == 0) {
            notes.add("no header row was found, so the first row was read like the others");
        }
        if (!skipped.isEmpty()) {
            List<String> each = skipped.entrySet().stream()
                    .map(row -> row.getKey() + " (" + row.getValue() + ")")
                    .toList();
            notes.add("skipped (no " + missing + " found): row" + (each.size() == 1 ? " " : "s ") + listed(each, ", "));
        }
        return notes;
    }

    /** Joins the first texts and counts the rest. */
    static String listed(List<String> texts, String separator) {
        return texts.stream().limit(LISTED_MAX).collect(Collectors.joining(separator))
                + (texts.size() > LISTED_MAX ? separator + "and " + (texts.size() - LISTED_MAX) + " more" : "");
    }
}
