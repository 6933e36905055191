package org.gavel.node.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import org.gavel.node.cli.output.StandardStream;
import org.gavel.node.files.SavedText;

/** Reads commands line by line, in bounded memory however long a line is. */
public final class CommandReader {
    /** The longest path on Linux. No command needs more. */
    static final int LINE_CHARS_MAX = 4_096;

    public static final String TOO_LONG =
            "a line longer than " + LINE_CHARS_MAX + " characters was skipped; put each command on a line of its own";

    private final Reader reader;
    private boolean afterCarriageReturn;

    public CommandReader(InputStream in) throws IOException {
        // A terminal sends what is typed in its own charset, which on Windows is a code page.
        reader = in == System.in && StandardStream.isTerminal()
                ? new InputStreamReader(in, StandardStream.OUT.charset().newDecoder())
                : SavedText.lines(in);
    }

    public static boolean isTooLong(String line) {
        return line.length() > LINE_CHARS_MAX;
    }

    /**
     * Returns the next line, or null at the end of the input. Of a line that {@link #isTooLong is too long}, it keeps
     * only enough to show that, and discards the rest.
     */
    public String readLine() throws IOException {
        int c = reader.read();
        if (afterCarriageReturn && c == '\n') {
            c = reader.read();
        }
        if (c < 0) {
            return null;
        }
        StringBuilder line = new StringBuilder();
        while (c >= 0 && c != '\n' && c != '\r') {
            if (line.length() <= LINE_CHARS_MAX) {
                line.append((char) c);
            }
            c = reader.read();
        }
        afterCarriageReturn = c == '\r';
        return line.toString();
    }
}
