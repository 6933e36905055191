package org.gavel.protocol.text;

import java.util.Arrays;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Reads the digits of every script, because an Arabic, Persian, Indian or Japanese keyboard types its own. */
public final class Digits {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    /** The zeros of Unicode 13, as in JDK 17. Replicas must agree on a seller, so the JDK's own table is not used. */
    private static final int[] ZEROS = {
        0x30, 0x660, 0x6f0, 0x7c0, 0x966, 0x9e6, 0xa66, 0xae6, 0xb66, 0xbe6, 0xc66, 0xce6, 0xd66, 0xde6, 0xe50, 0xed0,
        0xf20, 0x1040, 0x1090, 0x17e0, 0x1810, 0x1946, 0x19d0, 0x1a80, 0x1a90, 0x1b50, 0x1bb0, 0x1c40, 0x1c50, 0xa620,
        0xa8d0, 0xa900, 0xa9d0, 0xa9f0, 0xaa50, 0xabf0, 0xff10, 0x104a0, 0x10d30, 0x11066, 0x110f0, 0x11136, 0x111d0,
        0x112f0, 0x11450, 0x114d0, 0x11650, 0x116c0, 0x11730, 0x118e0, 0x11950, 0x11c50, 0x11d50, 0x11da0, 0x16a60,
        0x16b50, 0x1d7ce, 0x1d7d8, 0x1d7e2, 0x1d7ec, 0x1d7f6, 0x1e140, 0x1e2f0, 0x1e950, 0x1fbf0
    };

    private Digits() {}

    /** Returns the text with every digit in ASCII, and everything else as it is. */
    public static String toAscii(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        text.codePoints().forEach(c -> plain.appendCodePoint(asciiDigit(c)));
        return plain.toString();
    }

    private static int asciiDigit(int c) {
        int found = Arrays.binarySearch(ZEROS, c);
        int row = found >= 0 ? found : -found - 2;
        return row >= 0 && c - ZEROS[row] < 10 ? '0' + c - ZEROS[row] : c;
    }

    /** Prepares a field that holds only a number or a code. Its signs become ASCII too, and invisible marks go. */
    public static String field(String typed) {
        return UnicodeCharacters.plainDigits(typed)
                .replace('\u066b', '.')
                .replace('\u066a', '%')
                .strip();
    }

    /** Returns the value of a whole number of up to nine digits, or nothing for any other text. */
    public static OptionalInt number(String typed) {
        String plain = field(typed);
        return NUMBER.matcher(plain).matches() ? OptionalInt.of(Integer.parseInt(plain)) : OptionalInt.empty();
    }
}
