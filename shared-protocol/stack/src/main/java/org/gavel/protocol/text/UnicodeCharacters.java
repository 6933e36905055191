package org.gavel.protocol.text;

/** Classifies Unicode characters by their effect on the surrounding text. */
public final class UnicodeCharacters {
    private static final int ZERO_WIDTH_NON_JOINER = 0x200c;
    private static final int ZERO_WIDTH_JOINER = 0x200d;
    /** This blank is classified as a symbol, so it could otherwise pass for a name. */
    private static final int BRAILLE_BLANK = 0x2800;

    private static final int DAMAGED = 0xfffd;
    private static final int QUOTED_CHARS_MAX = 40;
    /** The full-width forms of the ASCII characters from '!' on. */
    private static final int FULL_WIDTH_FIRST = 0xff01;

    private static final int FULL_WIDTH_LAST = 0xff5e;

    private UnicodeCharacters() {}

    /** Returns true for any white space, including line breaks and tabs. */
    static boolean isSpace(int c) {
        return Character.isSpaceChar(c) || c >= '\t' && c <= '\r' || c == 0x85 || c == BRAILLE_BLANK;
    }

    /** Returns true for a character that could move a terminal's cursor or that results from a decoding error. */
    static boolean isUnprintable(int c) {
        return Character.isISOControl(c) && !isSpace(c) || c == DAMAGED || Character.getType(c) == Character.SURROGATE;
    }

    /**
     * Returns true for a character without a glyph: a format character (including bidirectional controls), a variation
     * selector or a filler.
     */
    static boolean isInvisible(int c) {
        return Character.getType(c) == Character.FORMAT
                || isVariation(c)
                || c == 0x34f
                || c == 0x115f
                || c == 0x1160
                || c == 0x17b4
                || c == 0x17b5
                || c == 0x3164
                || c == 0xffa0;
    }

    private static boolean isVariation(int c) {
        return c >= 0x180b && c <= 0x180f || c >= 0xfe00 && c <= 0xfe0f || c >= 0xe0100 && c <= 0xe01ef;
    }

    /**
     * Returns true for an invisible character that the spelling needs. Persian and Indian names use joiners, Japanese
     * names use variation selectors, and emoji sequences use both.
     */
    static boolean isSpelling(int before, int c, int after) {
        boolean picture = Character.getType(before) == Character.OTHER_SYMBOL
                || before >= 0x1f3fb && before <= 0x1f3ff
                || before == 0xfe0f;
        if (isVariation(c)) {
            return picture && before != 0xfe0f || Character.isIdeographic(before);
        }
        return (c == ZERO_WIDTH_JOINER || c == ZERO_WIDTH_NON_JOINER)
                && !isSpace(after)
                && !isInvisible(after)
                && (picture || isJoined(before));
    }

    /** Returns true for a combining mark, such as an accent, a vowel sign or an enclosing frame. */
    static boolean isMark(int c) {
        int type = Character.getType(c);
        return type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK
                || type == Character.ENCLOSING_MARK;
    }

    private static boolean isJoined(int letter) {
        return Character.getDirectionality(letter) == Character.DIRECTIONALITY_RIGHT_TO_LEFT_ARABIC
                || isMark(letter) && Character.UnicodeScript.of(letter) != Character.UnicodeScript.INHERITED;
    }

    /**
     * Prepares a text for number parsing. It converts the digits of every script, all spaces and variant punctuation to
     * ASCII, and removes invisible characters.
     */
    public static String plainDigits(String text) {
        StringBuilder plain = new StringBuilder();
        text.codePoints().filter(c -> !isInvisible(c)).forEach(c -> {
            if (Character.getType(c) == Character.DECIMAL_DIGIT_NUMBER) {
                plain.append(Character.digit(c, 10));
            } else {
                plain.appendCodePoint(isSpace(c) ? ' ' : usual(c));
            }
        });
        return plain.toString();
    }

    private static int usual(int c) {
        return switch (c) {
            case 0x2019, 0x2bc -> '\'';
            case 0x60c -> ',';
            default -> c >= FULL_WIDTH_FIRST && c <= FULL_WIDTH_LAST ? c - FULL_WIDTH_FIRST + '!' : c;
        };
    }

    /** Returns user input shortened, sanitised and quoted for an error message. */
    public static String quoted(String text) {
        return "'"
                + PlainText.line(text.length() <= QUOTED_CHARS_MAX ? text : text.substring(0, QUOTED_CHARS_MAX) + "...")
                + "'";
    }
}
