package org.gavel.node.text;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import org.jline.utils.Levenshtein;

/** Suggests corrections for misspelt words. */
public final class Spelling {
    /** Only this many leading characters of a word are compared. */
    private static final int CHARS_MAX = 60;

    private Spelling() {}

    /**
     * Returns the nearest known word if it is close enough: one typo for three letters or more, and two for six or
     * more. Case is ignored.
     */
    public static Optional<String> nearest(String word, Collection<String> known) {
        String letters = letters(word);
        int least = Math.min(2, letters.length() / 3) + 1;
        String nearest = null;
        for (String candidate : known) {
            int distance = distance(letters, letters(candidate));
            if (distance < least) {
                least = distance;
                nearest = candidate;
            }
        }
        return Optional.ofNullable(nearest);
    }

    /** Returns a "did you mean" suffix for an error message, or an empty string if no word is close. */
    public static String suggestion(String word, Collection<String> known) {
        return nearest(word, known)
                .map(near -> " (did you mean '" + near + "'?)")
                .orElse("");
    }

    private static String letters(String word) {
        return word.substring(0, Math.min(word.length(), CHARS_MAX)).toLowerCase(Locale.ROOT);
    }

    /** Returns the number of deletions, insertions, substitutions and transpositions that turn one into the other. */
    public static int distance(String a, String b) {
        return Levenshtein.distance(a, b);
    }
}
