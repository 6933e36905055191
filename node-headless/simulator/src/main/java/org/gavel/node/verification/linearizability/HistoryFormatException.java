package org.gavel.node.verification.linearizability;

/** A line that belongs to no history; the sentence names it. */
public final class HistoryFormatException extends Exception {
    private static final long serialVersionUID = 1;

    private final String source;

    HistoryFormatException(String source, int line, String sentence) {
        this(source, line, sentence, null);
    }

    HistoryFormatException(String source, int line, String sentence, Throwable cause) {
        super("line " + line + ": " + sentence, cause);
        this.source = source;
    }

    /** The {@link HistorySource#name} of what holds the line. */
    public String source() {
        return source;
    }
}
