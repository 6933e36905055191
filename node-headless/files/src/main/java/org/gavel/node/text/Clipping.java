package org.gavel.node.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shortens error messages that quote a user's overlong input. It cuts out the middle, because a message begins with the
 * cause and ends with the remedy.
 */
public final class Clipping {
    /** A word may be a deep path, which the user needs whole. */
    private static final int WORD_CHARS_MAX = 300;

    private static final int LINE_CHARS_MAX = 1_000;
    private static final String GAP = "[...]";
    private static final Pattern WORD = Pattern.compile("\\S+");
    private static final Pattern LINE = Pattern.compile("[^\\r\\n]+");

    private Clipping() {}

    /** Clips each line by itself, so that a list of mistakes stays complete. */
    public static String clip(String message) {
        return clipEach(LINE, LINE_CHARS_MAX, clipEach(WORD, WORD_CHARS_MAX, message));
    }

    private static String clipEach(Pattern part, int charsMax, String text) {
        return part.matcher(text).replaceAll(match -> Matcher.quoteReplacement(withoutMiddle(match.group(), charsMax)));
    }

    private static String withoutMiddle(String text, int charsMax) {
        if (text.codePointCount(0, text.length()) <= charsMax) {
            return text;
        }
        int kept = (charsMax - GAP.length()) / 2;
        return text.substring(0, text.offsetByCodePoints(0, kept))
                + GAP
                + text.substring(text.offsetByCodePoints(text.length(), -kept));
    }
}
