package org.gavel.node.files;

import com.ibm.icu.text.CharsetDetector;
import com.ibm.icu.text.CharsetMatch;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns the bytes of users' files into text. ICU names the encoding.
 *
 * <p>The readers here accept only Unicode, and throw a {@link java.nio.charset.CharacterCodingException} otherwise,
 * because nobody would see a wrong guess of a code page. A list is reviewed, so it may be in any {@link #encodingOf
 * encoding}.
 */
public final class SavedText {
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
    /** ICU confuses the Latin code pages on short texts, so each of them is read as the commonest one. */
    private static final Set<String> LATIN =
            Set.of("ISO-8859-1", "ISO-8859-2", "ISO-8859-9", "windows-1250", "windows-1254");
    /** ICU reports this confidence for an encoding that is merely possible. */
    private static final int POSSIBLE = 10;

    private static final int HEAD_BYTES = 8_192;
    private static final char BYTE_ORDER_MARK = '\ufeff';
    /** This limits text that is read whole, because the length of a device or a pipe is not known in advance. */
    public static final int CHARS_MAX = 8 << 20;

    private SavedText() {}

    /** Opens a file of any size for reading by lines of up to {@link #CHARS_MAX} characters, with any line endings. */
    public static BufferedReader lines(Path file) throws IOException {
        InputStream in = new FilterInputStream(Files.newInputStream(file)) {
            @Override
            public int available() {
                return 0; // The default implementation asks for the position, and a pipe has none.
            }
        };
        try {
            return LineLimit.of(lines(in), CHARS_MAX);
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Opens a stream, such as standard input, for reading by lines. It waits only for the first bytes. */
    public static BufferedReader lines(InputStream stream) throws IOException {
        byte[] buffer = new byte[HEAD_BYTES];
        byte[] head = Arrays.copyOf(buffer, Math.max(0, stream.read(buffer)));
        requireText(head);
        InputStream in = new SequenceInputStream(new ByteArrayInputStream(head), stream);
        return lines(in, unicodeOf(head).newDecoder());
    }

    /** Opens a stream whose encoding is known, and skips its byte order mark. */
    public static BufferedReader lines(InputStream in, CharsetDecoder decoder) throws IOException {
        BufferedReader reader = new BufferedReader(new InputStreamReader(in, decoder));
        reader.mark(1);
        if (reader.read() != BYTE_ORDER_MARK) {
            reader.reset();
        }
        return reader;
    }

    private static void requireText(byte[] head) throws IOException {
        String signature = new String(head, StandardCharsets.ISO_8859_1);
        if (signature.startsWith("PK\3\4") || signature.startsWith("\u00d0\u00cf\u0011\u00e0")) {
            throw new IOException("it is a workbook, a document or an archive, not text");
        }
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

    /** Decodes a short text, including any byte order mark. */
    public static String decode(byte[] text) {
        return new String(text, unicodeOf(text));
    }

    /** Returns the encoding in which text must be added to a file. It is UTF-8 for a new file, a pipe or a device. */
    public static Charset charsetOf(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return StandardCharsets.UTF_8;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return unicodeOf(in.readNBytes(HEAD_BYTES));
        }
    }

    /**
     * Returns the encoding of a text. It is Unicode if the bytes allow that, and Windows-1252 if ICU finds no other.
     */
    public static Charset encodingOf(byte[] text) {
        return Stream.of(new CharsetDetector().setText(text).detectAll())
                .filter(match -> match.getConfidence() > POSSIBLE)
                .map(CharsetMatch::getName)
                .min(Comparator.comparing(name -> !name.startsWith("UTF-")))
                .filter(name -> !LATIN.contains(name) && Charset.isSupported(name))
                .map(Charset::forName)
                .orElse(WINDOWS_1252);
    }

    public static boolean isUnicode(Charset encoding) {
        return encoding.name().contains("UTF-");
    }

    private static Charset unicodeOf(byte[] head) {
        Charset encoding = encodingOf(head);
        return isUnicode(encoding) ? encoding : StandardCharsets.UTF_8;
    }
}
