package org.gavel.node.lists;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.web.GuestContact;

/** Reads the phone numbers and e-mail addresses of a guest list. An odd cell is noted, but never refuses the list. */
final class ContactCells {
    /** A spreadsheet that takes a phone number for a quantity saves only its first digits, as in 4.47701E+11. */
    private static final Pattern ROUNDED = Pattern.compile("\\d(?:[.,]\\d+)?[eE]\\+?\\d+");

    private static final Pattern WITH_DECIMALS = Pattern.compile("([1-9]\\d{6,})[.,]0{1,2}");
    private static final Pattern PREFIX = Pattern.compile("(?i)^'|\\b(?:mailto|tel):\\h*");
    private static final Pattern NAMED_ADDRESS = Pattern.compile("^[^<>@]*<([^<>]+@[^<>]+)>$");

    /** What can be wrong with a cell. */
    private enum Fault {
        NO_CONTACT("left out (no phone number or e-mail address)"),
        ROUNDED("left out (the spreadsheet rounded the phone number; format the column as text and retype it)"),
        NO_ROOM("left out (too long beside the guest's other contact details)"),
        SAVED_AS_NUMBER("check for a missing + or leading 0 (the spreadsheet saved the phone number as an amount)");

        private final String note;

        Fault(String note) {
            this.note = note;
        }
    }

    private final Columns columns;
    private final Map<Fault, List<String>> places = new EnumMap<>(Fault.class);

    ContactCells(Columns columns) {
        this.columns = columns;
    }

    /** Returns all contact details of a row. Any of the columns may hold either kind. */
    GuestContact read(Row row) {
        GuestContact all = GuestContact.NONE;
        for (Meaning meaning : List.of(Meaning.PHONE, Meaning.EMAIL)) {
            for (Map.Entry<String, Row.Cell> cell : columns.allIn(row, meaning)) {
                String place = "row " + row.number() + ", " + cell.getKey();
                all = joined(all, read(cell.getValue().text(), place), place);
            }
        }
        return all;
    }

    private GuestContact read(String cell, String place) {
        String text = NAMED_ADDRESS.matcher(PREFIX.matcher(cell).replaceAll("")).replaceFirst("$1");
        if (ROUNDED.matcher(text).matches()) {
            note(Fault.ROUNDED, place);
            return GuestContact.NONE;
        }
        if (WITH_DECIMALS.matcher(text).matches()) {
            note(Fault.SAVED_AS_NUMBER, place);
            text = WITH_DECIMALS.matcher(text).replaceFirst("$1");
        }
        try {
            return GuestContact.parse(text);
        } catch (IllegalArgumentException e) {
            note(Fault.NO_CONTACT, place);
            return GuestContact.NONE;
        }
    }

    private GuestContact joined(GuestContact known, GuestContact more, String place) {
        try {
            return GuestContact.parse(
                    joined(known.phone(), " / ", more.phone()), joined(known.email(), "; ", more.email()));
        } catch (IllegalArgumentException e) {
            note(Fault.NO_ROOM, place);
            return known;
        }
    }

    private static String joined(String known, String separator, String more) {
        if (more.isEmpty() || known.equals(more)) {
            return known;
        }
        return known.isEmpty() ? more : known + separator + more;
    }

    private void note(Fault fault, String place) {
        places.computeIfAbsent(fault, any -> new ArrayList<>()).add(place);
    }

    /** Returns one note for each kind of odd cell. The notes name rows, and never repeat private details. */
    List<String> notes() {
        return places.entrySet().stream()
                .map(fault -> fault.getKey().note + ": " + Findings.listed(fault.getValue(), "; "))
                .toList();
    }
}
