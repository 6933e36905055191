package org.gavel.protocol.auction.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.gavel.protocol.identity.Uid;

/** Writes one flat JSON object without white space, as {@link FlatJsonReader} reads it fastest. Straight as bytes: every copy of an auction writes one for each bid. */
public final class FlatJsonWriter {
    /** Around a name and its value, with the object's last brace. */
    private static final int PUNCTUATION_BYTES = 7;
    /** Of a control character; no other needs more. */
    private static final int ESCAPE_BYTES = 6;

    private byte[] out;
    private int at;

    public FlatJsonWriter() {
        this(new byte[320]);
    }

    /** Writes into the caller's buffer for as long as the object fits. {@link #bytes} returns a copy. */
    public FlatJsonWriter(byte[] buffer) {
        out = buffer;
    }

    public FlatJsonWriter field(String name, String value) {
        byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
        int plain = JsonBytes.plainUntil(utf8, 0);
        name(name, plain + ESCAPE_BYTES * (utf8.length - plain));
        quoted(utf8, plain);
        return this;
    }

    public FlatJsonWriter field(String name, List<String> values) {
        int chars = 0;
        for (String value : values) {
            chars += value.length() + 1; // The extra character leaves room for the quotes and the comma.
        }
        name(name, ESCAPE_BYTES * chars);
        out[at++] = '[';
        for (int i = 0; i < values.size(); i++) {
            if (i > 0) {
                out[at++] = ',';
            }
            byte[] utf8 = values.get(i).getBytes(StandardCharsets.UTF_8);
            quoted(utf8, JsonBytes.plainUntil(utf8, 0));
        }
        out[at++] = ']';
        return this;
    }

    /** Writes a string whose first {@code plain} bytes need no escape. */
    private void quoted(byte[] utf8, int plain) {
        out[at++] = '"';
        System.arraycopy(utf8, 0, out, at, plain);
        at += plain;
        for (int i = plain; i < utf8.length; i++) {
            escape(utf8[i]);
        }
        out[at++] = '"';
    }

    public FlatJsonWriter field(String name, long value) {
        name(name, JsonBytes.SCALAR_BYTES_MAX);
        at = JsonBytes.putNumber(out, at, value);
        return this;
    }

    public FlatJsonWriter field(String name, boolean value) {
        name(name, JsonBytes.SCALAR_BYTES_MAX);
        ascii(Boolean.toString(value));
        return this;
    }

    /** Sixteen hex digits, or an empty text for nobody. */
    public FlatJsonWriter field(String name, Uid uid) {
        name(name, JsonBytes.SCALAR_BYTES_MAX);
        out[at++] = '"';
        if (!uid.isNobody()) {
            at = JsonBytes.putHex(out, at, uid.value());
        }
        out[at++] = '"';
        return this;
    }

    /** Makes room for the whole field. */
    private void name(String name, int valueBytesMax) {
        int needed = at + name.length() + valueBytesMax + PUNCTUATION_BYTES;
        if (needed > out.length) {
            out = Arrays.copyOf(out, Math.max(needed, 2 * out.length));
        }
        out[at++] = ',';
        out[at++] = '"';
        ascii(name);
        out[at++] = '"';
        out[at++] = ':';
    }

    @SuppressWarnings("deprecation") // it takes each character's low byte, which is right for ASCII, and is the one way that makes no array
    private void ascii(String text) {
        text.getBytes(0, text.length(), out, at);
        at += text.length();
    }

    private void escape(byte b) {
        if (b >= 0 && b < ' ') {
            ascii("\\u00" + HexFormat.of().toHexDigits(b));
            return;
        }
        if (b == '"' || b == '\\') {
            out[at++] = '\\';
        }
        out[at++] = b;
    }

    public byte[] bytes() {
        byte[] json = Arrays.copyOf(out, Math.max(at, 1) + 1);
        json[0] = '{'; // in place of the first field's comma
        json[json.length - 1] = '}';
        return json;
    }
}
