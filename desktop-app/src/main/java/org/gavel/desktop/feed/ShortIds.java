package org.gavel.desktop.feed;

import java.util.Collection;
import java.util.HexFormat;
import java.util.Locale;
import org.gavel.protocol.identity.Uid;

/**
 * Node IDs that a user chooses by their first four hexadecimal digits, which are all that the app shows. Each method
 * throws an {@link IllegalArgumentException} with a sentence for the user if there is no such ID.
 */
public final class ShortIds {
    public static final int MAX = 0xffff;

    private static final int SHIFT = 48;
    /** A new highest or lowest ID is at most this far from its neighbour, which leaves room for further ones. */
    private static final int STEP = 0x100;

    private ShortIds() {}

    /** Returns the ID that begins with this number, from 1 to {@link #MAX}. */
    public static Uid of(int number) {
        return new Uid((long) number << SHIFT);
    }

    public static Uid parse(String digits) {
        if (!digits.matches("(?!0000)\\p{XDigit}{4}")) {
            throw new IllegalArgumentException(
                    "'" + digits + "' is not a node ID. Use four hexadecimal digits, from 0001 to ffff.");
        }
        return of(HexFormat.fromHexDigits(digits));
    }

    /** Parses an ID that must look different from those that are taken. */
    public static Uid parseFree(String digits, Collection<Uid> taken) {
        Uid uid = parse(digits);
        if (taken.stream().map(Uid::shortForm).anyMatch(digits.toLowerCase(Locale.ROOT)::equals)) {
            throw new IllegalArgumentException(takenSentence(uid));
        }
        return uid;
    }

    static String takenSentence(Uid uid) {
        return "Another node has the ID " + uid.shortForm() + ". Choose a different one.";
    }

    /** Returns an ID that is higher than all of these. */
    public static Uid above(Collection<Uid> taken) {
        int highest = taken.stream().mapToInt(ShortIds::number).max().orElse(0);
        if (highest == MAX) {
            throw new IllegalArgumentException("No ID is higher than ffff, which a node has. Choose another ID.");
        }
        return of(highest + Math.min(STEP, (MAX - highest + 1) / 2));
    }

    /** Returns an ID that is lower than all of these. */
    public static Uid below(Collection<Uid> taken) {
        int lowest = taken.stream().mapToInt(ShortIds::number).min().orElse(2 * STEP);
        if (lowest <= 1) {
            throw new IllegalArgumentException("No four digits are lower than the lowest ID. Choose another ID.");
        }
        return of(lowest - Math.min(STEP, lowest / 2));
    }

    private static int number(Uid uid) {
        return (int) (uid.value() >>> SHIFT);
    }
}
