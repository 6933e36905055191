package org.gavel.node.lists;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.lists.GuestList.Guest;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.text.Names;

/**
 * Converts the rows below the header to guests. A total, or a row without a name, is skipped and reported in a note.
 */
final class GuestRows {
    private static final Pattern PADDLE = Pattern.compile("#?(\\d{1,9})(?:[.,]0{1,2})?");

    private final Columns columns;
    private final Findings findings;
    private final Map<Integer, Guest> guests = new LinkedHashMap<>();
    private final List<Guest> unnumbered = new ArrayList<>();
    private final ContactCells contacts;
    private boolean numberingAdvised;

    GuestRows(Columns columns) {
        this.columns = columns;
        findings = new Findings(columns);
        contacts = new ContactCells(columns);
    }

    /**
     * Parses all rows.
     *
     * @param name names the file and its sheet
     */
    GuestList list(String name, Reading reading) throws LotsFileException {
        List<Row> rows = findings.rows();
        int last = rows.size() - 1;
        while (last > 0
                && columns.has(Meaning.PADDLE)
                && columns.in(rows.get(last), Meaning.PADDLE).text().isBlank()) {
            last--;
        }
        for (int i = 0; i < rows.size(); i++) {
            add(rows.get(i), i >= last);
        }
        findings.requireNoMistakes(name, reading);
        if (guests.isEmpty() && unnumbered.isEmpty()) {
            throw new LotsFileException(name + " has no row with a guest's name", reading);
        }
        List<String> notes = new ArrayList<>(findings.notes("guest"));
        notes.addAll(contacts.notes());
        return new GuestList(List.copyOf(guests.values()), unnumbered, notes, reading);
    }

    private void add(Row row, boolean isLast) {
        String paddle = findings.line(row, Meaning.PADDLE);
        String name = name(row);
        // Above the last row, a word such as Suma beside a paddle is a guest's name.
        boolean isTotal = Layout.isTotalLabel(paddle) || (isLast || paddle.isEmpty()) && Layout.isTotalLabel(name);
        if (name.isEmpty() || isTotal) {
            findings.skip(row);
            return;
        }
        if (paddle.isEmpty()) {
            addUnnumbered(row, name);
            return;
        }
        int number = paddle(paddle);
        if (number == 0) {
            String remedy = "'" + paddle + "' is not a paddle; use a number from 1 to " + SaleWord.PADDLE_MAX;
            if (!numberingAdvised) {
                remedy += "; to give all guests free paddles, "
                        + columns.advice().numberGuests(columns.option(Meaning.PADDLE, Meaning.IGNORE));
            }
            numberingAdvised = true;
            findings.mistake(row, Meaning.PADDLE, remedy);
            return;
        }
        try {
            Guest before =
                    guests.putIfAbsent(number, new Guest(number, Names.parse(name), row.number(), contacts.read(row)));
            if (before != null && !Names.isSame(before.name(), name)) {
                findings.mistake(
                        row,
                        Meaning.PADDLE,
                        number + " is already " + before.name() + "'s in row " + before.row()
                                + "; give each guest a paddle, or put both names in one row");
            }
        } catch (IllegalArgumentException e) {
            findings.mistake(row, columns.has(Meaning.NAME) ? Meaning.NAME : Meaning.LAST_NAME, e.getMessage());
        }
    }

    /** Returns the paddle that a cell's text names, or 0 if it names none. */
    static int paddle(String text) {
        Matcher digits = PADDLE.matcher(text);
        int number = digits.matches() ? Integer.parseInt(digits.group(1)) : 0;
        return number <= SaleWord.PADDLE_MAX ? number : 0;
    }

    private void addUnnumbered(Row row, String name) {
        try {
            unnumbered.add(new Guest(0, Names.parse(name), row.number(), contacts.read(row)));
        } catch (IllegalArgumentException e) {
            findings.skip(row);
        }
    }

    /** Joins the parts of a name. Beside 'Vorname' or 'Apellido', a column 'Name' or 'Nombre' holds the other part. */
    private String name(Row row) {
        String first = findings.line(row, Meaning.FIRST_NAME);
        String name = findings.line(row, Meaning.NAME);
        String last = findings.line(row, Meaning.LAST_NAME);
        boolean bothParts = columns.has(Meaning.FIRST_NAME) && columns.has(Meaning.LAST_NAME);
        boolean complete = !name.isEmpty()
                && (bothParts || (" " + name + " ").contains(" " + first + last + " ") && !name.equals(first + last));
        return complete ? name : TableHeader.oneLine(first + " " + name + " " + last);
    }
}
