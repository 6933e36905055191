package org.gavel.node.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads text in UTF-8, UTF-16 or UTF-32, with or without a byte order mark. Any other encoding, such as Windows-1252,
 * causes a {@link java.nio.charset.CharacterCodingException}, because code pages cannot be distinguished reliably and a
 * wrong guess would misspell names.
 */
public final class SavedText {
    private static final int SNIFFED_BYTES = 4;
    /** This limits text that is read whole, because the length of a device or a pipe is not known in advance. */
    private static final int CHARS_MAX = 8 << 20;

    private SavedText() {}

    /** Opens a file of any size for reading by lines, with any line endings. */
    public static BufferedReader lines(Path file) throws IOException {
        InputStream in = new FilterInputStream(Files.newInputStream(file)) {
            @Override
            public int available() {
                return 0; // The default implementation asks for the position, and a pipe has none.
            }
        };
        try {
            return lines(in);
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Opens a stream, such as standard input, for reading by lines. */
    public static BufferedReader lines(InputStream stream) throws IOException {
        InputStream in = new BufferedInputStream(stream);
        in.mark(SNIFFED_BYTES);
        byte[] head = in.readNBytes(2);
        if (!isAscii(head) || head.length == 2 && head[0] == 'P' && head[1] == 'K') {
            in.reset();
            head = in.readNBytes(SNIFFED_BYTES);
        }
        in.reset();
        if (Encoding.starts(head, 'P', 'K', 3, 4) || Encoding.starts(head, 0xd0, 0xcf, 0x11, 0xe0)) {
            throw new IOException("it is a workbook, a document or an archive, not text");
        }
        Encoding encoding = Encoding.of(head);
        in.skipNBytes(encoding.markBytes);
        return new BufferedReader(new InputStreamReader(in, encoding.charset.newDecoder()));
    }

    /**
     * Returns whether the first bytes are ASCII, which implies UTF-8. The caller then does not wait for more bytes,
     * which an interactive user may not send before seeing a reply.
     */
    private static boolean isAscii(byte[] head) {
        for (byte b : head) {
            if (b <= 0) {
                return false;
            }
        }
        return true;
    }

    /** Reads a whole small file. */
    public static String read(Path file) throws IOException {
        try (BufferedReader in = lines(file)) {
            StringBuilder text = new StringBuilder();
            char[] buffer = new char[8_192];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                text.append(buffer, 0, read);
                if (text.length() > CHARS_MAX) {
                    throw new IOException("it is longer than " + CHARS_MAX + " characters; is it the right file?");
                }
            }
            return text.toString();
        }
    }

    /** Returns the encoding in which text must be added to a file. It is UTF-8 for a new file, a pipe or a device. */
    public static Charset charsetOf(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return StandardCharsets.UTF_8;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Encoding.of(in.readNBytes(SNIFFED_BYTES)).charset;
        }
    }

    /** The encoding and the length of the byte order mark, as detected from the first bytes. */
    private record Encoding(Charset charset, int markBytes) {
        static Encoding of(byte[] head) {
            if (starts(head, 0xef, 0xbb, 0xbf)) {
                return new Encoding(StandardCharsets.UTF_8, 3);
            }
            if (starts(head, 0xff, 0xfe, 0, 0)) {
                return new Encoding(Charset.forName("UTF-32LE"), 4);
            }
            if (starts(head, 0, 0, 0xfe, 0xff)) {
                return new Encoding(Charset.forName("UTF-32BE"), 4);
            }
            if (starts(head, 0xff, 0xfe)) {
                return new Encoding(StandardCharsets.UTF_16LE, 2);
            }
            return starts(head, 0xfe, 0xff)
                    ? new Encoding(StandardCharsets.UTF_16BE, 2)
                    : new Encoding(withoutMark(head), 0);
        }

        /**
         * Detects the encoding without a byte order mark. The text is expected to start with an ASCII character, so the
         * adjacent zero bytes reveal the character width.
         */
        private static Charset withoutMark(byte[] head) {
            boolean wide = head.length == SNIFFED_BYTES;
            if (wide && head[0] != 0 && head[1] == 0) {
                return head[2] == 0 && head[3] == 0 ? Charset.forName("UTF-32LE") : StandardCharsets.UTF_16LE;
            }
            if (wide && head[0] == 0 && head[3] != 0) {
                return head[1] == 0 && head[2] == 0 ? Charset.forName("UTF-32BE") : StandardCharsets.UTF_16BE;
            }
            return StandardCharsets.UTF_8;
        }

        private static boolean starts(byte[] head, int... mark) {
            for (int i = 0; i < mark.length; i++) {
                if (head.length <= i || (head[i] & 255) != mark[i]) {
                    return false;
                }
            }
            return true;
        }
    }
}
