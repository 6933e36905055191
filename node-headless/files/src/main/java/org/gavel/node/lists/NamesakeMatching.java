package org.gavel.node.lists;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;

/** Matches the rows of a guest list that have one name with the paddles that already have that name. */
final class NamesakeMatching {
    private final List<GuestList.Guest> rows;
    private final List<Integer> paddles;
    private final GuestContacts known;
    private final Map<GuestList.Guest, Integer> matched = new HashMap<>();

    private NamesakeMatching(List<GuestList.Guest> rows, List<Integer> paddles, GuestContacts known) {
        this.rows = new ArrayList<>(rows);
        this.paddles = new ArrayList<>(paddles);
        this.paddles.sort(null);
        this.known = known;
    }

    /**
     * Returns the paddle of each row that is not a new guest.
     *
     * @throws IllegalArgumentException with a message for the user if contact details could go to the wrong guest
     */
    static Map<GuestList.Guest, Integer> of(List<GuestList.Guest> rows, List<Integer> paddles, GuestContacts known) {
        NamesakeMatching matching = new NamesakeMatching(rows, paddles, known);
        matching.matchUnchanged();
        matching.matchBy(contact -> contact.email().toLowerCase(Locale.ROOT));
        matching.matchBy(contact -> contact.phone().replaceAll("\\D", ""));
        matching.matchTheRest();
        return matching.matched;
    }

    private void matchUnchanged() {
        for (GuestList.Guest row : List.copyOf(rows)) {
            paddles.stream()
                    .filter(paddle ->
                            !row.contact().isEmpty() && known.of(paddle).equals(row.contact()))
                    .findFirst()
                    .ifPresent(paddle -> match(row, paddle));
        }
    }

    /** A detail counts only if one row and one paddle have it, because a family may share it. */
    private void matchBy(Function<GuestContact, String> detail) {
        Map<String, List<Integer>> holders =
                paddles.stream().collect(Collectors.groupingBy(paddle -> detail.apply(known.of(paddle))));
        rows.stream()
                .collect(Collectors.groupingBy(row -> detail.apply(row.contact())))
                .forEach((value, listed) -> {
                    List<Integer> held = holders.getOrDefault(value, List.of());
                    if (!value.isEmpty() && listed.size() == 1 && held.size() == 1) {
                        match(listed.get(0), held.get(0));
                    }
                });
    }

    /** The order of the rows decides only where it makes no difference. */
    private void matchTheRest() {
        boolean hasChoice = !paddles.isEmpty() && (rows.size() > 1 || paddles.size() > 1);
        if (hasChoice && rows.stream().anyMatch(row -> !row.contact().isEmpty())) {
            throw new IllegalArgumentException("several guests are called "
                    + rows.get(0).name()
                    + ", and their contact details do not show how to match "
                    + listed("row", rows.stream().map(GuestList.Guest::row).toList()) + " with "
                    + listed("paddle", paddles)
                    + "; add a column 'Paddle' to the list, and fill it in for these guests");
        }
        while (!rows.isEmpty() && !paddles.isEmpty()) {
            match(rows.get(0), paddles.get(0));
        }
    }

    private void match(GuestList.Guest row, Integer paddle) {
        matched.put(row, paddle);
        rows.remove(row);
        paddles.remove(paddle);
    }

    private static String listed(String noun, List<Integer> numbers) {
        return noun
                + (numbers.size() == 1 ? " " : "s ")
                + Findings.listed(numbers.stream().map(String::valueOf).toList(), ", ");
    }
}
