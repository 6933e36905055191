package org.gavel.protocol.text;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Sanitises text from other parties for the terminal and the desktop app, so that it cannot affect the text around it.
 */
public final class PlainText {
    private static final Pattern LINE_BREAK = Pattern.compile("\\R");
    private static final Pattern SPACES = Pattern.compile("[\\h\\v]+");

    private PlainText() {}

    /** Replaces control characters, including line breaks, with '?' and removes bidirectional controls. */
    public static String line(String text) {
        StringBuilder line = new StringBuilder(text.length());
        for (int at = 0; at < text.length(); ) {
            int c = text.codePointAt(at);
            at += Character.charCount(c);
            if (!isDirection(c)) {
                line.appendCodePoint(isControl(c) ? '?' : c);
            }
        }
        return line.toString();
    }

    /** Applies {@link #line} to each line of a text. */
    public static String lines(String text) {
        return text.lines().map(PlainText::line).collect(Collectors.joining("\n"));
    }

    /** Cleans a text that a person wrote. A tab becomes a space, and every kind of line break becomes a line feed. */
    public static String prose(String text) {
        return lines(LINE_BREAK.matcher(text).replaceAll("\n").replace('\t', ' '));
    }

    /** Puts a text that a person wrote on one line, with single spaces between its words. */
    public static String joined(String text) {
        return line(SPACES.matcher(text).replaceAll(" ")).strip();
    }

    private static boolean isControl(int c) {
        return Character.isISOControl(c) || c == 0x2028 || c == 0x2029 || Character.getType(c) == Character.SURROGATE;
    }

    /** Returns true for bidirectional marks, embeddings, overrides and isolates. */
    private static boolean isDirection(int c) {
        return c == 0x61c || c == 0x200e || c == 0x200f || c >= 0x202a && c <= 0x202e || c >= 0x2066 && c <= 0x2069;
    }
}
