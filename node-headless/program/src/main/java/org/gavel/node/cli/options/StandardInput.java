package org.gavel.node.cli.options;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.gavel.node.files.SavedText;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;

/** Reads a short answer from standard input without buffering, so that the rest of the input stays there. */
public final class StandardInput {
    private static final int ANSWER_BYTES_MAX = 256;

    private StandardInput() {}

    public static String readLine(InputStream in) {
        return readLine(in, ANSWER_BYTES_MAX);
    }

    /** Reads a line that may have been redirected from a file in any form of Unicode. */
    public static String readSavedLine(InputStream in) {
        return SavedText.decode(readLine(in).getBytes(StandardCharsets.ISO_8859_1));
    }

    static String readLine(InputStream in, int bytesMax) {
        StringBuilder line = new StringBuilder();
        try {
            for (int c = in.read(); c >= 0 && c != '\n' && line.length() < bytesMax; c = in.read()) {
                line.append((char) c);
            }
        } catch (IOException e) {
            throw new CliException(ExitCode.UNEXPECTED, "standard input cannot be read (" + e.getMessage() + ")", e);
        }
        return line.toString();
    }
}
