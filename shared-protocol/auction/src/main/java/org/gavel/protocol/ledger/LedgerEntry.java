package org.gavel.protocol.ledger;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.identity.Uid;

/**
 * One entry of the ledger.
 *
 * @param number the position in the ledger, from 1
 * @param by the client that made the entry
 * @param byName that client's name, or an empty string
 * @param atMs the time of the entry, in ms since 1970
 * @param reason why it was made, or an empty string
 */
public record LedgerEntry(int number, Uid by, String byName, long atMs, String reason, Change change) {
    /** Names who made the entry. Gavel itself enters the title of a new event. */
    public String author() {
        if (!byName.isEmpty()) {
            return byName;
        }
        return number == 1 && change instanceof Change.Title ? "Gavel" : "unnamed (" + by.shortForm() + ")";
    }

    /** Returns the entries that have an effect: those that are neither reversed nor a reversal. */
    public static List<LedgerEntry> inEffect(List<LedgerEntry> entries) {
        Set<Integer> reversed = reversed(entries);
        return entries.stream()
                .filter(one -> !(one.change instanceof Change.Reversal) && !reversed.contains(one.number))
                .toList();
    }

    /** Returns a new set of the numbers that these entries reverse. */
    static Set<Integer> reversed(List<LedgerEntry> entries) {
        Set<Integer> reversed = new HashSet<>();
        for (LedgerEntry entry : entries) {
            if (entry.change instanceof Change.Reversal reversal) {
                reversed.add(reversal.number());
            }
        }
        return reversed;
    }
}
