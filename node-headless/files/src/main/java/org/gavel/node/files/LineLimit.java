package org.gavel.node.files;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.Locale;

/** Fails as soon as a line grows too long, so that reading by lines takes bounded memory. */
public final class LineLimit extends Reader {
    private final Reader in;
    private final int charsMax;
    private int lineChars;

    private LineLimit(Reader in, int charsMax) {
        this.in = in;
        this.charsMax = charsMax;
    }

    /** Returns a reader whose lines have at most this many characters. */
    public static BufferedReader of(Reader in, int charsMax) {
        return new BufferedReader(new LineLimit(in, charsMax));
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int read = in.read(buffer, offset, length);
        for (int at = offset; at < offset + read; at++) {
            lineChars = buffer[at] == '\n' || buffer[at] == '\r' ? 0 : lineChars + 1;
            if (lineChars > charsMax) {
                throw new IOException(String.format(
                        Locale.ROOT, "it has a line of more than %,d characters; is it the right file?", charsMax));
            }
        }
        return read;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
