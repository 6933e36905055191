package org.gavel.protocol.notation;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.protocol.text.Digits;

/**
 * Finds the lot that a person means. Only clients do so: a sale compares numbers as they are spelt, because a stored
 * log may hold both 2 and 002.
 */
public final class LotNumbers {
    private static final Pattern PADDING = Pattern.compile("^#?\\s*(?:0+(?=\\d))?");

    private LotNumbers() {}

    /** Returns 002 for 2 or #2, unless 2 is listed too. If no number fits, or several do, it returns what was typed. */
    public static String resolve(String typed, Stream<String> numbers) {
        List<String> listed = numbers.toList();
        String text = typed.strip();
        for (String spelling : List.of(text, text.replaceFirst("^#\\s*", ""))) {
            for (String number : listed) {
                if (spelling.equalsIgnoreCase(number)) {
                    return number;
                }
            }
        }
        String meant = unpadded(text);
        List<String> alike = listed.stream()
                .filter(number -> unpadded(number).equals(meant))
                .distinct()
                .toList();
        return alike.size() == 1 && !text.isEmpty() ? alike.get(0) : text;
    }

    /**
     * Returns true if two numbers differ at most in case, the script of their digits, a leading # and leading zeros.
     */
    public static boolean isAlike(String one, String other) {
        return unpadded(one).equals(unpadded(other));
    }

    /** Returns what numbers that are {@link #isAlike alike} have in common. */
    public static String unpadded(String number) {
        return PADDING.matcher(Digits.field(number)).replaceFirst("").toLowerCase(Locale.ROOT);
    }
}
