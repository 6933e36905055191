package org.gavel.node.lists;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.EntryRules;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.WebLimits;

/**
 * A parsed guest list.
 *
 * @param guests the guests in the list's order, with unique paddles
 * @param unnumbered the guests for whom the list gives no paddle; their paddle is 0
 * @param notes messages about what was skipped or assumed
 * @param reading which sheet was read and which column became what
 */
public record GuestList(List<Guest> guests, List<Guest> unnumbered, List<String> notes, Reading reading) {
    /**
     * One guest.
     *
     * @param row the spreadsheet row, counted from 1
     */
    public record Guest(int paddle, String name, int row, GuestContact contact) {}

    public GuestList {
        guests = List.copyOf(guests);
        unnumbered = List.copyOf(unnumbered);
        notes = List.copyOf(notes);
    }

    /**
     * Returns this list with a paddle for every guest. A guest whose name already has a paddle of the room keeps it, so
     * that importing a list again changes nothing. The others get the lowest free paddles, in the list's order.
     *
     * @throws IllegalArgumentException with a message for the user if guests of one name cannot be told apart
     */
    public GuestList numbered(Ledger ledger, GuestContacts contacts) {
        Set<Integer> taken = guests.stream().map(Guest::paddle).collect(Collectors.toCollection(HashSet::new));
        Map<String, List<Integer>> held = new HashMap<>();
        ledger.unmerged().guests().stream()
                .filter(known -> !known.reference().isClient() && !taken.contains(known.paddle()))
                .forEach(known -> held.computeIfAbsent(Names.storedKey(known.name()), any -> new ArrayList<>())
                        .add(known.paddle()));
        ledger.guests().forEach(known -> taken.addAll(known.paddles()));
        Iterator<Integer> free = Stream.iterate(1, paddle -> paddle + 1)
                .filter(paddle -> !taken.contains(paddle))
                .iterator();
        followRespellings(held);
        Map<Guest, Integer> kept = new HashMap<>();
        unnumbered.stream()
                .collect(Collectors.groupingBy(guest -> Names.storedKey(guest.name())))
                .forEach((name, rows) ->
                        kept.putAll(NamesakeMatching.of(rows, held.getOrDefault(name, List.of()), contacts)));
        List<Guest> all = new ArrayList<>(guests);
        for (Guest guest : unnumbered) {
            int paddle = kept.containsKey(guest) ? kept.get(guest) : free.next();
            all.add(new Guest(paddle, guest.name(), guest.row(), guest.contact()));
        }
        all.sort(Comparator.comparingInt(Guest::row));
        return new GuestList(all, List.of(), notes, reading);
    }

    /** Moves the paddles of a name that no row spells as it is stored to the row that has another spelling of it. */
    private void followRespellings(Map<String, List<Integer>> held) {
        Set<String> listed =
                unnumbered.stream().map(guest -> Names.storedKey(guest.name())).collect(Collectors.toSet());
        Map<String, List<Integer>> unlisted = new HashMap<>();
        held.forEach((name, paddles) -> {
            if (!listed.contains(name)) {
                unlisted.computeIfAbsent(Names.key(name), any -> new ArrayList<>())
                        .addAll(paddles);
            }
        });
        unnumbered.forEach(
                guest -> held.computeIfAbsent(Names.storedKey(guest.name()), name -> unlisted.remove(Names.key(name))));
    }

    /**
     * Returns the entries that give these guests' paddles their names.
     *
     * @throws RefusedException if the ledger has no room for all of them
     */
    public List<Change> namings(Ledger ledger) {
        List<Change> namings = ledger.changes()
                .guestList(guests.stream()
                        .map(guest -> new Changes.Listed(guest.paddle(), guest.name()))
                        .toList());
        if (ledger.entries().size() + namings.size() > EntryRules.ENTRIES_MAX) {
            throw new RefusedException(
                    "the ledger has no room for all these guests, so nothing was imported; start a new cluster for"
                            + " the event");
        }
        return namings;
    }

    /** Returns a note that names the guests who are skipped unless they are {@link #numbered}. */
    public Optional<String> unnumberedNote() {
        List<String> each = unnumbered.stream()
                .map(guest -> guest.row() + " (" + guest.name() + ")")
                .toList();
        return each.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "skipped (no paddle): row" + (each.size() == 1 ? " " : "s ") + Findings.listed(each, ", "));
    }

    /** Returns the guests for whom the list has contact details. */
    public List<Guest> withContacts() {
        return guests.stream().filter(guest -> !guest.contact().isEmpty()).toList();
    }

    /**
     * Checks that the event can keep this list's contact details, before any guest is named.
     *
     * @throws RefusedException if it cannot
     */
    public void requireRoomForContacts(GuestContacts known) {
        long added = withContacts().stream()
                .filter(guest -> known.of(guest.paddle()).isEmpty())
                .count();
        long total = known.byPaddle().size() + added;
        if (total > WebLimits.CONTACTS_MAX) {
            throw new RefusedException(
                    "with this list, " + total + " paddles would have contact details, but an event keeps those of "
                            + WebLimits.CONTACTS_MAX + ", so nothing was imported; shorten the list, or leave out its"
                            + " columns of phone numbers and e-mail addresses");
        }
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
        return Stream.concat(
                        inheritedContacts(ledger, known).stream(),
                        guests.stream()
                                .filter(guest -> !inheritsContact(guest, known))
                                .flatMap(guest -> rename(guest, ledger).stream()))
                .toList();
    }

    /** Returns a sentence for each paddle that gets another name, but keeps contact details that the list lacks. */
    public List<String> inheritedContacts(Ledger ledger, GuestContacts known) {
        return guests.stream()
                .filter(guest -> inheritsContact(guest, known))
                .flatMap(guest -> rename(guest, ledger).stream())
                .map(sentence -> sentence + ", and keeps its contact details; change them if they are not this guest's")
                .toList();
    }

    private static boolean inheritsContact(Guest guest, GuestContacts known) {
        return !guest.contact().orElse(known.of(guest.paddle())).equals(guest.contact());
    }

    private static Optional<String> rename(Guest guest, Ledger ledger) {
        List<String> names = ledger.unmerged().guests(guest.paddle()).stream()
                .map(holder -> holder.name())
                .toList();
        return names.size() == 1 && !List.of("", guest.name()).contains(names.get(0))
                ? Optional.of(
                        "paddle " + guest.paddle() + " changes its name from " + names.get(0) + " to " + guest.name())
                : Optional.empty();
    }

    /** Returns the lines that say how the list was read, followed by the notes. */
    public List<String> report() {
        return Stream.concat(reading.report().stream(), notes.stream()).toList();
    }
}
