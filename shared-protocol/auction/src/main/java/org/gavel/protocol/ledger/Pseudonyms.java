package org.gavel.protocol.ledger;

import java.util.HashMap;
import java.util.Map;
import org.gavel.protocol.auction.PlaceholderName;
import org.gavel.protocol.text.Names;

/**
 * Hands out the names Guest A, Guest B and so on, in the order of asking. All spellings with one
 * {@link Names#storedKey} get the same pseudonym, because the ledger groups its bills by that key.
 */
public final class Pseudonyms {
    private static final int LETTERS = 26;

    private final Map<String, Integer> numbers = new HashMap<>();
    private final Map<String, Integer> spellings = new HashMap<>();
    private final Map<String, String> given = new HashMap<>();

    private final boolean variesCase;

    /**
     * @param variesCase true to give each further spelling another letter case, as erasures before log format 22 did
     */
    public Pseudonyms(boolean variesCase) {
        this.variesCase = variesCase;
    }

    public String of(String name) {
        return given.computeIfAbsent(name, this::next);
    }

    /** Returns true if the ledger knows some guest by a name, and not only by a pseudonym, a paddle or an ID. */
    public static boolean anyRealName(Ledger ledger) {
        return ledger.guests().stream()
                .anyMatch(guest -> !isPseudonym(guest.name())
                        && !guest.name().isEmpty()
                        && !PlaceholderName.is(guest.name(), guest.reference().id()));
    }

    /** Returns true if names have been erased, and no guest has been named since. */
    public static boolean haveReplacedAllNames(Ledger ledger) {
        return !anyRealName(ledger) && occurIn(ledger);
    }

    static boolean occurIn(Ledger ledger) {
        return ledger.guests().stream().anyMatch(guest -> isPseudonym(guest.name()));
    }

    static boolean isPseudonym(String name) {
        return name.matches("G(?i:uest) [A-Z]{1,3}");
    }

    private String next(String name) {
        String key = Names.storedKey(name);
        numbers.putIfAbsent(key, numbers.size());
        int spelling = variesCase ? spellings.merge(key, 1, Integer::sum) - 1 : 0;
        StringBuilder pseudonym = new StringBuilder("G");
        for (char letter : "uest".toCharArray()) {
            pseudonym.append(spelling % 2 == 0 ? letter : Character.toUpperCase(letter));
            spelling /= 2;
        }
        return pseudonym + " " + letters(numbers.get(key));
    }

    /** Counts with letters, because a number would be mistaken for a paddle. */
    private static String letters(int number) {
        return (number < LETTERS ? "" : letters(number / LETTERS - 1)) + (char) ('A' + number % LETTERS);
    }
}
