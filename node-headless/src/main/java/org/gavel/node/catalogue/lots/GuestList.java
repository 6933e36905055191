package org.gavel.node.catalogue.lots;

import java.util.List;
import java.util.stream.Stream;

/**
 * A parsed guest list.
 *
 * @param guests the guests in the list's order, with unique paddles
 * @param notes messages about what was skipped or assumed
 * @param reading which sheet was read and which column became what
 */
public record GuestList(List<Guest> guests, List<String> notes, Reading reading) {
    /**
     * One guest.
     *
     * @param row the spreadsheet row, counted from 1
     */
    public record Guest(int paddle, String name, int row) {}

    public GuestList {
        guests = List.copyOf(guests);
        notes = List.copyOf(notes);
    }

    /** Returns the lines that say how the list was read, followed by the notes. */
    public List<String> report() {
        return Stream.concat(reading.report().stream(), notes.stream()).toList();
    }
}
