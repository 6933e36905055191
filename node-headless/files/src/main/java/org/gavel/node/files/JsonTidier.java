package org.gavel.node.files;

import java.util.function.IntFunction;
import org.gavel.protocol.wire.MalformedException;

/**
 * Replaces harmless additions to JSON with spaces: comments, trailing commas and unusual space characters. All other
 * characters keep their positions, so that the parser reports the right line.
 */
final class JsonTidier {
    private final char[] text;
    private final IntFunction<String> place;
    private int at;
    /** The position of the last comma that no value has followed yet, or -1. */
    private int lastComma = -1;
    /**
     * True once an array or object has begun. Any other start is rejected at once, so that the quotes of a CSV file are
     * not read as strings.
     */
    private boolean begun;

    /** Creates a tidier whose errors call a line, given by its number, what {@code place} returns. */
    JsonTidier(String text, IntFunction<String> place) {
        this.place = place;
        this.text = text.toCharArray();
    }

    /**
     * Returns the cleaned text.
     *
     * @throws MalformedException with the line of a mistake for which a parser would report a later line or none
     */
    String tidy() throws MalformedException {
        while (at < text.length) {
            char c = text[at];
            if (c == '"' && begun) {
                lastComma = -1;
                skipString();
            } else if (c == '#' || c == '/' && at + 1 < text.length && (text[at + 1] == '/' || text[at + 1] == '*')) {
                blankComment();
            } else {
                structure(c);
                at++;
            }
        }
        blankLastComma();
        return new String(text);
    }

    private void structure(char c) throws MalformedException {
        if (c == ',') {
            lastComma = at;
        } else if (c == ']' || c == '}') {
            blankLastComma();
        } else if (c == '\ufeff' || Character.isSpaceChar(c)) {
            text[at] = ' ';
        } else if (c == '\r') {
            endLine();
        } else if ("'`\u2018\u2019\u201a\u201c\u201d\u201e\u00ab\u00bb".indexOf(c) >= 0) {
            throw new MalformedException(place.apply(line(at)) + " is not valid JSON: replace the quote " + c
                    + " with a straight quote (\")");
        } else if (!Character.isWhitespace(c)) {
            begun |= c == '[' || c == '{';
            if (!begun) {
                throw new MalformedException(place.apply(line(at)) + " is not valid JSON");
            }
            lastComma = -1;
        }
    }

    /** Normalises a line ending to the kind that the parser counts. */
    private void endLine() {
        text[at] = at + 1 < text.length && text[at + 1] == '\n' ? ' ' : '\n';
    }

    private void blankLastComma() {
        if (lastComma >= 0) {
            text[lastComma] = ' ';
            lastComma = -1;
        }
    }

    private void skipString() throws MalformedException {
        int start = at++;
        while (at < text.length && text[at] != '"' && text[at] != '\n' && text[at] != '\r') {
            if (text[at] == '\t') {
                text[at] = ' ';
            }
            at += text[at] == '\\' ? 2 : 1;
        }
        if (at >= text.length || text[at] != '"') {
            throw new MalformedException(place.apply(line(start))
                    + " is not valid JSON: a quote is not closed (write a line break inside a string as \\n)");
        }
        at++;
    }

    private void blankComment() {
        boolean block = text[at] == '/' && text[at + 1] == '*';
        int end = block ? new String(text, at, text.length - at).indexOf("*/", 2) : -1;
        int stop = end < 0 ? text.length : at + end + 2;
        while (at < stop && (block || text[at] != '\n' && text[at] != '\r')) {
            if (text[at] == '\r') {
                endLine();
            } else if (text[at] != '\n') {
                text[at] = ' ';
            }
            at++;
        }
    }

    /** Returns the line number of a position. The text before it must already be cleaned. */
    private int line(int position) {
        int line = 1;
        for (int i = 0; i < position; i++) {
            line += text[i] == '\n' ? 1 : 0;
        }
        return line;
    }
}
