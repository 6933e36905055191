package org.gavel.protocol.text;

import java.util.Locale;

/** Writes and reads codes that people type, in Crockford's base 32, which has no letters that look like digits. */
public final class Base32 {
    private static final String DIGITS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int BITS_PER_DIGIT = 5;

    private Base32() {}

    /** Returns this many digits, starting with the lowest bits. */
    public static String digits(long bits, int length) {
        StringBuilder code = new StringBuilder();
        for (int i = 0; i < length; i++) {
            code.append(DIGITS.charAt((int) (bits >>> i * BITS_PER_DIGIT & DIGITS.length() - 1)));
        }
        return code.toString();
    }

    /** Drops letter case, spaces and hyphens, and reads O, I and L as the digits that they resemble. */
    public static String normalize(String typed) {
        return Digits.field(typed)
                .toUpperCase(Locale.ROOT)
                .replaceAll("[\\h\\s\\p{Pd}]", "")
                .replace('O', '0')
                .replaceAll("[IL]", "1");
    }

    public static boolean isDigits(String normalized) {
        return normalized.chars().allMatch(digit -> DIGITS.indexOf(digit) >= 0);
    }
}
