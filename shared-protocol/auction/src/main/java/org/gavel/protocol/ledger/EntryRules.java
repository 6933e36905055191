package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The checks that the ring makes before it appends an entry. They depend on the earlier entries alone, because the ring
 * does not know the lots of a running sale. {@link Changes} makes the checks that need the sales.
 */
public final class EntryRules {
    public static final int ENTRIES_MAX = 50_000;

    private EntryRules() {}

    /** Returns why this change cannot follow these entries, or an empty result if it can. */
    public static Optional<String> complaint(List<LedgerEntry> entries, Change change, String reason) {
        if (entries.size() >= ENTRIES_MAX) {
            return Optional.of(
                    "the ledger is full with " + ENTRIES_MAX + " entries; start a new cluster for the event");
        }
        if (reason.length() > EntryJson.TEXT_CHARS_MAX || reason.chars().anyMatch(Character::isISOControl)) {
            return Optional.of("the reason must be one line of at most " + EntryJson.TEXT_CHARS_MAX + " characters");
        }
        try {
            EntryJson.change(JsonFields.of(EntryJson.toJson(change), "the entry"));
        } catch (MalformedException e) {
            return Optional.of(e.getMessage());
        }
        if (change instanceof Change.Payment payment) {
            return checkPayment(entries, payment);
        }
        return change instanceof Change.Reversal it ? checkReversal(entries, it.number()) : Optional.empty();
    }

    private static Optional<String> checkPayment(List<LedgerEntry> entries, Change.Payment payment) {
        if (payment.seen() > entries.size()) {
            return Optional.of("the payment is based on entries that the ledger does not have; look at the bill again");
        }
        List<LedgerEntry> unseen = LedgerEntry.inEffect(entries.subList(payment.seen(), entries.size()));
        List<Bidder> payers = unseen.isEmpty() ? List.of() : mergedWith(payment.guest(), entries);
        return unseen.stream()
                .filter(one -> one.change() instanceof Change.Payment other
                        && payers.stream().anyMatch(own -> mayBeSame(other.guest(), own)))
                .findFirst()
                .map(one -> "another desk has just recorded a payment for this guest (entry " + one.number()
                        + "); look at the bill again before you take any money");
    }

    /** Returns a bidder together with those who share its bill, or once did, because of merges. */
    private static List<Bidder> mergedWith(Bidder guest, List<LedgerEntry> entries) {
        List<List<Bidder>> pairs = new ArrayList<>();
        for (LedgerEntry entry : entries) {
            if (entry.change() instanceof Change.Merge it) {
                pairs.add(List.of(it.from(), it.into()));
            }
        }
        List<Bidder> found = new ArrayList<>(List.of(guest));
        for (int i = 0; i < found.size(); i++) {
            Bidder known = found.get(i);
            pairs.removeIf(pair -> pair.stream().anyMatch(one -> mayBeSame(one, known)) && found.addAll(pair));
        }
        return found;
    }

    private static boolean mayBeSame(Bidder one, Bidder other) {
        return one.id().equals(other.id()) || one.paddle() != 0 && one.paddle() == other.paddle();
    }

    private static Optional<String> checkReversal(List<LedgerEntry> entries, int number) {
        if (number > entries.size()) {
            return Optional.of("the ledger has no entry " + number + "; look up the number in the list of entries");
        }
        if (entries.get(number - 1).change() instanceof Change.Reversal) {
            return Optional.of("entry " + number + " is itself a reversal; make the original entry again instead");
        }
        return entries.subList(number, entries.size()).stream()
                .filter(one -> one.change() instanceof Change.Reversal it && it.number() == number)
                .findFirst()
                .map(one -> "entry " + number + " was already reversed by entry " + one.number());
    }
}
