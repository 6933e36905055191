package org.gavel.protocol.auction.codec;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Reads one flat JSON object as our own programs write it (no white space, no escapes, whole numbers): a tenth of the time of a general
 * parser, at 60,000 bids a second. On anything else {@link #plain} turns false, for good, and the caller takes the general parser.
 *
 * <p>This reader parses the commands of untrusted clients, and must agree with the general parser on everything that it accepts.
 */
public final class FlatJsonReader {
    private static final int DIGITS_MAX = 18;
    private static final Object OTHER = new Object();

    private final byte[] bytes;
    private final int start;
    private int at;
    private boolean plain = true;

    /**
     * Returns the members of any object, and uses the general parser only where this reader gives up. A value is a {@code String}, a {@code Long} or a
     * {@code Boolean}; any other, such as an array, only shows that the member is there. Null members are left out.
     */
    public static Map<String, Object> members(byte[] json) throws MalformedException {
        Map<String, Object> members = new HashMap<>(32);
        FlatJsonReader in = new FlatJsonReader(json, 0);
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            members.put(name, in.value());
        }
        if (!in.plain) {
            members.clear();
            JsonFields fields = JsonFields.parse(json, "the outcome");
            for (String name : fields.names()) {
                if (fields.has(name)) {
                    members.put(name, valueOf(fields.raw(name)));
                }
            }
        }
        return members;
    }

    private static Object valueOf(JsonElement json) {
        if (!(json instanceof JsonPrimitive value)) {
            return OTHER;
        }
        if (!value.isNumber()) {
            return value.isString() ? value.getAsString() : value.getAsBoolean();
        }
        FlatJsonReader digits = new FlatJsonReader(value.getAsString().getBytes(StandardCharsets.UTF_8), 0);
        long number = digits.number();
        return digits.plain && digits.peek() == -1 ? number : OTHER;
    }

    /** Reads a text, a number or an array of texts, which is all that the outcome of an ordinary bid has. */
    private Object value() {
        if (peek() != '[') {
            return peek() == '"' ? text() : (Object) number();
        }
        do {
            at++;
            skipText();
        } while (plain && peek() == ',');
        expect(']');
        return OTHER;
    }

    /** Reads the object that extends from {@code start} to the end of the array. */
    public FlatJsonReader(byte[] bytes, int start) {
        this.bytes = bytes;
        this.start = start;
        at = start;
    }

    /** False once something was met that this reader does not read; all values are then meaningless. */
    public boolean plain() {
        return plain;
    }

    /** The next field's name, or null at the end of the object. */
    public String nextName() {
        if (at == start) {
            expect('{');
            if (peek() == '}') {
                return end();
            }
        } else if (peek() == '}') {
            return end();
        } else {
            expect(',');
        }
        String name = text();
        expect(':');
        return plain ? name : null;
    }

    private String end() {
        at++;
        plain &= at == bytes.length;
        return null;
    }

    /** Passes over these very bytes if they come next. */
    public boolean takes(byte[] expected) {
        boolean next = JsonBytes.startsWith(bytes, at, expected);
        at += next ? expected.length : 0;
        return next;
    }

    public String text() {
        int length = skipText();
        return plain ? new String(bytes, at - 1 - length, length, StandardCharsets.UTF_8) : "";
    }

    /** Skips a text without making it; returns its length in bytes. */
    public int skipText() {
        expect('"');
        int from = at;
        at = JsonBytes.plainUntil(bytes, from);
        expect('"');
        return at - 1 - from;
    }

    public long number() {
        boolean negative = peek() == '-';
        if (negative) {
            at++;
        }
        int from = at;
        long value = 0;
        for (int c = peek(); c >= '0' && c <= '9' && at - from <= DIGITS_MAX; c = peek()) {
            value = value * 10 + c - '0';
            at++;
        }
        int digits = at - from;
        plain &= digits >= 1 && digits <= DIGITS_MAX && !(digits > 1 && bytes[from] == '0');
        return negative ? -value : value;
    }

    /** The byte at the cursor, or -1 at the end (no UTF-8 byte of a text: 0xff never occurs in UTF-8). */
    private int peek() {
        return at < bytes.length ? bytes[at] : -1;
    }

    private void expect(char c) {
        if (plain && peek() == c) {
            at++;
        } else {
            plain = false;
        }
    }
}
