package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.protocol.text.Names;

/**
 * What follows for the ledger when a clerk has named a paddle in a sale. If the paddle is known under another name and
 * has bought nothing under it, the clerk has fixed a spelling. The same holds if the names differ only in typography.
 * Otherwise the paddle belongs to several guests.
 *
 * @param changes the entries to record
 * @param notes sentences that the clerk must see once the entries are recorded
 */
public record PaddleNaming(List<Change> changes, List<String> notes) {
    /** Works out the consequences in a ledger that was read after the sale accepted the name. */
    public static PaddleNaming of(Ledger bills, String saleId, int paddle, String name) {
        Ledger ledger = bills.unmerged();
        Optional<Guest> named = ledger.sale(saleId).bidders().stream()
                .filter(one -> one.paddle() == paddle && !ledger.isExcluded(one.saleId()))
                .findFirst()
                .flatMap(ledger::guest);
        if (named.isEmpty()) {
            return new PaddleNaming(List.of(), List.of());
        }
        Guest own = named.get();
        List<Change> changes = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        boolean mayBeOverridden = ledger.entries().stream().anyMatch(entry -> entry.change() instanceof Change.Naming);
        if (mayBeOverridden && !own.name().equals(name) || hasOtherNameOnPhone(ledger, own, name)) {
            changes.add(ledger.changes().rename(own, name));
        }
        List<Change.NewName> respelt = mergedUnderOtherName(bills, own, name)
                .map(merged -> new Change.NewName(merged, name))
                .toList();
        if (!respelt.isEmpty()) {
            changes.add(new Change.Naming(respelt));
        }
        List<Guest> others = ledger.guests(paddle).stream()
                .filter(one -> !one.equals(own) && !Names.isStoredAlike(name, one.name()))
                .toList();
        List<Guest> withName =
                others.stream().filter(one -> !one.name().isEmpty()).toList();
        // The paddle's bidders without a name belonged to its only named holder, until this sale added a second one.
        boolean wasOneGuest =
                withName.size() == 1 && (others.size() == 1 || own.bidders().size() == 1);
        if (wasOneGuest
                && (Names.isSame(name, withName.get(0).name())
                        || others.stream().allMatch(one -> isMisspelt(ledger, one)))) {
            changes.add(ledger.changes().rename(withName.get(0), name));
            notes.add(withName.get(0).label() + " was renamed to " + name + " in all sales, and keeps one bill.");
        } else if (!others.isEmpty()) {
            others.stream()
                    .filter(one -> wasOneGuest && one.name().isEmpty())
                    .forEach(one -> changes.add(naming(one, withName.get(0).name())));
            List<Guest> apart = wasOneGuest ? withName : others;
            notes.add("Paddle " + paddle + " also belongs to " + Ledger.join(apart, Guest::label)
                    + ", so the bills are separate. If they are one person, run: "
                    + RenameCommands.commands(ledger, paddle, apart, name, " and "));
        }
        return new PaddleNaming(List.copyOf(changes), List.copyOf(notes));
    }

    /** Unlike {@link Changes#rename}, this leaves the guest list alone, which decides whose bill a card shows. */
    private static Change naming(Guest guest, String name) {
        return new Change.Naming(guest.bidders().stream()
                .map(one -> new Change.NewName(one, name))
                .toList());
    }

    /** Another sale knows a merged guest only by the name in the entry, unless a further entry corrects it. */
    private static Stream<Bidder> mergedUnderOtherName(Ledger ledger, Guest guest, String name) {
        return ledger.entries().stream()
                .map(LedgerEntry::change)
                .flatMap(change ->
                        change instanceof Change.Merge merge ? Stream.of(merge.from(), merge.into()) : Stream.empty())
                .filter(merged -> !merged.name().isEmpty() && !Names.isStoredAlike(merged.name(), name))
                .distinct()
                .filter(merged -> guest.bidders().stream()
                        .anyMatch(own ->
                                own.saleId().equals(merged.saleId()) && own.id().equals(merged.id())));
    }

    /** The web directory learns a name only from an entry. */
    private static boolean hasOtherNameOnPhone(Ledger ledger, Guest guest, String name) {
        return ledger.checkedIn().stream()
                .anyMatch(one ->
                        !one.name().equals(name) && ledger.guestWithId(one.id()).equals(Optional.of(guest)));
    }

    /** A guest with a client chose the name, so a clerk cannot have misspelt it. */
    private static boolean isMisspelt(Ledger ledger, Guest guest) {
        return !guest.reference().isClient() && ledger.rows().stream().noneMatch(row -> guest.equals(row.buyer()));
    }
}
