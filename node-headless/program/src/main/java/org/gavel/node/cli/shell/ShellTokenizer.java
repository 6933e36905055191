package org.gavel.node.cli.shell;

import org.jline.reader.impl.DefaultParser;

/**
 * Splits a line as a shell does, except that an apostrophe inside a word is literal, as in {@code 1'250} and
 * {@code O'Brien}, and so is a backslash, as in a Windows path.
 */
final class ShellTokenizer extends DefaultParser {
    ShellTokenizer() {
        setEofOnUnclosedQuote(true);
        setEscapeChars(null);
    }

    @Override
    public boolean isQuoteChar(CharSequence line, int at) {
        boolean within = line.charAt(at) == '\''
                && at > 0
                && at + 1 < line.length()
                && Character.isLetterOrDigit(line.charAt(at - 1))
                && Character.isLetterOrDigit(line.charAt(at + 1));
        return !within && super.isQuoteChar(line, at);
    }
}
