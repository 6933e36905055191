package org.gavel.node.catalogue.lots;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;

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
    public record Guest(int paddle, String name, int row, GuestContact contact) {
        /** Creates a guest without contact details. */
        public Guest(int paddle, String name, int row) {
            this(paddle, name, row, GuestContact.NONE);
        }
    }

    public GuestList {
        guests = List.copyOf(guests);
        notes = List.copyOf(notes);
    }

    /** Returns the guests for whom the list has contact details. */
    public List<Guest> withContacts() {
        return guests.stream().filter(guest -> !guest.contact().isEmpty()).toList();
    }

    /** Returns the contact details that these guests' rows change. An empty cell keeps what is known. */
    public static Map<Integer, GuestContact> contactChanges(List<Guest> guests, GuestContacts known) {
        Map<Integer, GuestContact> changes = new TreeMap<>();
        guests.forEach(guest -> changes.put(guest.paddle(), guest.contact().orElse(known.of(guest.paddle()))));
        changes.entrySet().removeIf(change -> change.getValue().equals(known.of(change.getKey())));
        return changes;
    }

    /**
     * Returns a sentence for each paddle that has another name in this list than in the ledger. The paddles that keep
     * contact details from their former holders come first.
     */
    public List<String> renames(Ledger ledger, GuestContacts known) {
        Ledger unmerged = ledger.unmerged();
        List<String> warnings = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Guest guest : guests) {
            List<String> names = unmerged.guests(guest.paddle()).stream()
                    .map(holder -> holder.name())
                    .toList();
            if (names.size() == 1 && !List.of("", guest.name()).contains(names.get(0))) {
                String sentence =
                        "paddle " + guest.paddle() + " changes its name from " + names.get(0) + " to " + guest.name();
                if (guest.contact().orElse(known.of(guest.paddle())).equals(guest.contact())) {
                    others.add(sentence);
                } else {
                    warnings.add(
                            sentence + ", and keeps its contact details; change them if they are not this guest's");
                }
            }
        }
        return Stream.concat(warnings.stream(), others.stream()).toList();
    }

    /** Returns the lines that say how the list was read, followed by the notes. */
    public List<String> report() {
        return Stream.concat(reading.report().stream(), notes.stream()).toList();
    }
}
