package org.gavel.node.lists;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.lists.table.Row;

/** The first row of a table in which no header was found, if it may be one whose words are not known. */
record UnknownHeader(Row row) {
    private static final int QUOTED_CELLS_MAX = 6;

    /** A header has short texts and no numbers, and something follows it. */
    private static final int NAME_CHARS_MAX = 40;

    static Optional<UnknownHeader> in(List<Row> rows) {
        List<Row> filled =
                rows.stream().filter(row -> row.filled() > 0).limit(2).toList();
        return filled.size() == 2
                        && filled.get(0).cells().stream()
                                .noneMatch(cell ->
                                        Content.isNumber(cell) || cell.text().length() > NAME_CHARS_MAX)
                ? Optional.of(new UnknownHeader(filled.get(0)))
                : Optional.empty();
    }

    private Stream<String> names() {
        return row.cells().stream().filter(cell -> !cell.isEmpty()).map(cell -> TableHeader.oneLine(cell.text()));
    }

    String quoted() {
        return names().limit(QUOTED_CELLS_MAX).map(name -> "'" + name + "'").collect(Collectors.joining(", "));
    }

    /** Says how to have the row read as the header. Only an option can name a column by its header. */
    String remedy(int column, Meaning meaning, Advice advice) {
        String name = row.cell(column).isEmpty()
                ? names().findFirst().orElseThrow()
                : TableHeader.oneLine(row.cell(column).text());
        return "if that row is the header, "
                + (advice == Advice.OPTIONS
                        ? "say what its words mean, for example with " + advice.choice(name, meaning)
                        : "change '" + name + "' to '" + meaning.words() + "' in the file");
    }
}
