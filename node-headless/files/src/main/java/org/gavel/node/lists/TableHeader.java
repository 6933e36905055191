package org.gavel.node.lists;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.PlainText;

/**
 * The header of a table, which may take two rows.
 *
 * @param firstRow the number of its first row, or 0 if the table has no header
 * @param lastRow the number of its last row, or 0
 * @param names the header of each column, on one line
 * @param score how much the row looks like a header, or 0 if none of its words are known
 */
record TableHeader(int firstRow, int lastRow, List<String> names, int score) {
    private static final TableHeader NONE = new TableHeader(0, 0, List.of(), 0);
    /** Only a title, an address or a greeting is expected above the header. */
    private static final int SEARCHED_ROWS = 50;

    private static final int KNOWN_COLUMN_SCORE = 40;
    /** A word with a lower score, such as 'Gift' or 'Prize', may as well be the title of a first lot. */
    private static final int LONE_WORD_SCORE_MIN = 85;

    private static final int NAMED_COLUMN_SCORE = 200;
    /** A row with this many known headers is a header even if it also has numbers, such as years. */
    private static final int CERTAIN_COLUMNS = 3;

    /**
     * Finds the header. It is the first row that scores nearly as high as any, because a list may repeat its header.
     *
     * @param named the headers that the user named
     */
    static TableHeader find(List<Row> rows, Vocabulary vocabulary, Collection<String> named) {
        boolean oneColumn = rows.stream().allMatch(row -> row.cells().size() == 1);
        int[] scores = rows.stream()
                .limit(oneColumn ? 1 : SEARCHED_ROWS)
                .mapToInt(row -> score(row, vocabulary, named, oneColumn ? 1 : 2))
                .toArray();
        int best = IntStream.of(scores).max().orElse(0);
        if (best == 0) {
            return byOneWord(rows, vocabulary).orElseGet(() -> byShape(rows, vocabulary));
        }
        int at = IntStream.range(0, scores.length)
                .filter(i -> scores[i] * 3 >= best * 2)
                .findFirst()
                .orElseThrow();
        Row row = rows.get(at);
        if (at + 1 < rows.size() && isSecondLine(rows.get(at + 1), row, vocabulary)) {
            return of(row, rows.get(at + 1), best, vocabulary);
        }
        return at > 0 && isSecondLine(rows.get(at - 1), row, vocabulary)
                ? of(rows.get(at - 1), row, best, vocabulary)
                : of(row, row, best, vocabulary);
    }

    /** Returns the header that a row within a list forms, if it consists of known headers. */
    static Optional<TableHeader> within(Row row, Vocabulary vocabulary) {
        if (row.filled() < 2 || row.cells().stream().anyMatch(Content::isNumber)) {
            return Optional.empty();
        }
        long definite = matches(row, vocabulary).stream()
                .filter(match -> match.whole() && match.best() >= Columns.DEFINITE)
                .count();
        return definite >= 2 ? Optional.of(of(row, row, 0, vocabulary)) : Optional.empty();
    }

    String name(int column) {
        return column < names.size() ? names.get(column) : "";
    }

    /** Returns whether a header is the one that the user typed. */
    static boolean isSame(String header, String typed) {
        return !header.isEmpty() && Names.isSame(oneLine(header), oneLine(typed));
    }

    static String oneLine(String text) {
        return PlainText.joined(text);
    }

    private static int score(Row row, Vocabulary vocabulary, Collection<String> named, int knownMin) {
        List<Vocabulary.Match> known = matches(row, vocabulary).stream()
                .filter(Vocabulary.Match::known)
                .toList();
        long whole = known.stream().filter(Vocabulary.Match::whole).count();
        boolean plausible = known.size() >= knownMin
                && whole >= (row.cells().stream().anyMatch(Content::isNumber) ? CERTAIN_COLUMNS : 1);
        // A single letter names a column by its position, and may well occur in the data.
        long given = named.stream()
                .filter(name ->
                        !name.matches("[A-Za-z]") && row.cells().stream().anyMatch(cell -> isSame(cell.text(), name)))
                .count();
        int words = known.stream()
                .mapToInt(match -> Math.max(match.best(), KNOWN_COLUMN_SCORE))
                .sum();
        return (plausible ? words : 0) + (int) given * NAMED_COLUMN_SCORE;
    }

    private static List<Vocabulary.Match> matches(Row row, Vocabulary vocabulary) {
        return row.cells().stream()
                .filter(cell -> !cell.isEmpty())
                .map(cell -> vocabulary.match(cell.text()))
                .toList();
    }

    /** Returns whether a row next to the header belongs to it. A lone cell on the left is a title or a heading. */
    private static boolean isSecondLine(Row row, Row header, Vocabulary vocabulary) {
        return Math.abs(row.number() - header.number()) == 1
                && header.filled() > 1
                && (row.filled() > 1 || row.cell(0).isEmpty() && row.cell(1).isEmpty())
                && row.cells().stream().noneMatch(Content::isNumber)
                && matches(row, vocabulary).stream()
                                        .filter(Vocabulary.Match::whole)
                                        .count()
                                * 2
                        > row.filled();
    }

    /** Finds a header that has one known word, such as 'name, attendance'. It must be the first full row. */
    private static Optional<TableHeader> byOneWord(List<Row> rows, Vocabulary vocabulary) {
        return rows.stream()
                .filter(row -> row.filled() > 1)
                .findFirst()
                .filter(row -> row.cells().stream().noneMatch(Content::isNumber))
                .flatMap(row -> matches(row, vocabulary).stream()
                        .filter(Vocabulary.Match::whole)
                        .map(Vocabulary.Match::best)
                        .filter(score -> score >= LONE_WORD_SCORE_MIN
                                || score >= Columns.DEFINITE && byShape(rows, vocabulary) != NONE)
                        .max(Integer::compare)
                        .map(score -> of(row, row, score, vocabulary)));
    }

    /** Finds a header in an unknown language: the first full row, if it has no numbers and the next full row has. */
    private static TableHeader byShape(List<Row> rows, Vocabulary vocabulary) {
        List<Row> full = rows.stream().filter(row -> row.filled() > 1).limit(2).toList();
        return full.size() == 2
                        && full.get(0).filled() >= full.get(1).filled()
                        && full.get(0).cells().stream()
                                .noneMatch(cell -> Content.isNumber(cell) || Content.isCode(cell))
                        && full.get(1).cells().stream().anyMatch(Content::isNumber)
                ? of(full.get(0), full.get(0), 0, vocabulary)
                : NONE;
    }

    /** Joins two rows. Above a header that is clear by itself, the upper row only names a group of columns. */
    private static TableHeader of(Row upper, Row lower, int score, Vocabulary vocabulary) {
        List<String> names = IntStream.range(
                        0, Math.max(upper.cells().size(), lower.cells().size()))
                .mapToObj(column -> {
                    String first = upper.cell(column).text();
                    String second = lower.cell(column).text();
                    boolean clear =
                            first.equals(second) || vocabulary.match(second).best() > Columns.DEFINITE;
                    return oneLine(clear ? second : first + " " + second);
                })
                .toList();
        return new TableHeader(upper.number(), lower.number(), names, score);
    }
}
