package org.gavel.protocol.wire;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.gavel.protocol.identity.Uid;

/**
 * A JSON object that somebody else wrote, read field by field: whatever is missing, of another type or too long ends in a
 * {@link MalformedException} whose sentence names the field. Nothing else is ever thrown, so what is built on it is total.
 */
public final class JsonFields {
    /** Reads one of several objects. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(JsonFields one) throws MalformedException;
    }

    private static final Gson WRITER = new GsonBuilder().disableHtmlEscaping().create();
    private static final TypeAdapter<JsonElement> ELEMENTS = WRITER.getAdapter(JsonElement.class);
    private static final int WORD_CHARS_MAX = 100;

    private final JsonObject object;
    private final String what;
    private final boolean resaved;

    private JsonFields(JsonObject object, String what, boolean resaved) {
        this.object = object;
        this.what = what;
        this.resaved = resaved;
    }

    /** Reads an object from UTF-8 bytes; {@code what} names it in sentences, such as "the command". */
    public static JsonFields parse(byte[] json, String what) throws MalformedException {
        return of(element(new String(json, StandardCharsets.UTF_8), what), what);
    }

    /** Any JSON value. */
    public static JsonElement element(String json, String what) throws MalformedException {
        try (JsonReader reader = new JsonReader(new StringReader(json))) {
            reader.setStrictness(Strictness.STRICT);
            JsonElement element = ELEMENTS.read(reader);
            if (reader.peek() != JsonToken.END_DOCUMENT) {
                throw new MalformedException(what + " has extra text after its JSON");
            }
            return element;
        } catch (JsonParseException | IOException e) {
            throw new MalformedException(what + " is not JSON", e);
        }
    }

    public static JsonFields of(JsonElement element, String what) throws MalformedException {
        return of(element, what, false);
    }

    /**
     * An object of a file that people, scripts and spreadsheets save again: whole numbers may stand there as text or as {@code 4000.0}, short texts as numbers.
     * Nothing with more decimals is a whole number, for {@code 40.00} in a field of whole units is a mistake.
     */
    public static JsonFields ofFile(JsonElement element, String what) throws MalformedException {
        return of(element, what, true);
    }

    private static JsonFields of(JsonElement element, String what, boolean resaved) throws MalformedException {
        if (element == null || !element.isJsonObject()) {
            throw new MalformedException(what + " is not a JSON object");
        }
        return new JsonFields(element.getAsJsonObject(), what, resaved);
    }

    /** UTF-8 of an element, nulls left out, nothing escaped that need not be. */
    public static byte[] bytes(JsonElement element) {
        return WRITER.toJson(element).getBytes(StandardCharsets.UTF_8);
    }

    /** True if the field is there and not null. */
    public boolean has(String name) {
        JsonElement value = object.get(name);
        return value != null && !value.isJsonNull();
    }

    public Iterable<String> names() {
        return object.keySet();
    }

    /** The value as it is, or null. */
    public JsonElement raw(String name) {
        return has(name) ? object.get(name) : null;
    }

    /** A text of at most {@code charsMax} chars, well-formed (no half of a surrogate pair: it would not survive a snapshot). */
    public String text(String name, int charsMax) throws MalformedException {
        JsonPrimitive value = primitive(name);
        if (!value.isString() && !(resaved && isWhole(value))) {
            throw new MalformedException(what + ": " + name + " is not a string");
        }
        String text = value.getAsString();
        if (text.length() > charsMax) {
            throw new MalformedException(what + ": " + name + " has " + text.length() + " characters, at most " + charsMax + " are allowed");
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new MalformedException(what + ": " + name + " is not well-formed text");
        }
        return text;
    }

    /** The same, or {@code fallback} where the field is missing or null. */
    public String textOr(String name, int charsMax, String fallback) throws MalformedException {
        return has(name) ? text(name, charsMax) : fallback;
    }

    /** A constant by its word. */
    public <E extends Enum<E> & Worded> E word(String name, Class<E> type) throws MalformedException {
        String word = text(name, WORD_CHARS_MAX);
        return Worded.find(type, word).orElseThrow(() -> new MalformedException(what + ": " + name + " must be one of "
            + Arrays.stream(type.getEnumConstants()).map(Worded::word).collect(Collectors.joining(", ")) + ", not '" + word + "'"));
    }

    /** A whole number of 64 bits. */
    public long number(String name) throws MalformedException {
        JsonPrimitive value = primitive(name);
        try {
            if (resaved && !value.isBoolean()) {
                return Long.parseLong(value.getAsString().strip().replaceFirst("\\.0$", ""));
            }
            if (value.isNumber()) {
                return Long.parseLong(value.getAsString());
            }
        } catch (NumberFormatException e) {
            throw new MalformedException(what + ": " + name + " is " + (resaved ? "'" + value.getAsString() + "', not a whole number" : "not a whole number of 64 bits"), e);
        }
        throw new MalformedException(what + ": " + name + " is not a number");
    }

    /** The same, or {@code fallback} (which may be null) where the field is missing or null. */
    public Long numberOr(String name, Long fallback) throws MalformedException {
        return has(name) ? Long.valueOf(number(name)) : fallback;
    }

    public boolean flagOr(String name, boolean fallback) throws MalformedException {
        if (!has(name)) {
            return fallback;
        }
        JsonPrimitive value = primitive(name);
        boolean text = resaved && (value.getAsString().equals("true") || value.getAsString().equals("false"));
        if (!value.isBoolean() && !text) {
            throw new MalformedException(what + ": " + name + " is neither true nor false");
        }
        return value.getAsBoolean();
    }

    /** A uid as hex digits; missing or empty is {@link Uid#NOBODY}. */
    public Uid uid(String name) throws MalformedException {
        return new Uid(hex(name));
    }

    /** 64 bits as hex digits; missing or empty is 0. */
    public long hex(String name) throws MalformedException {
        // A script that took them for a number may have lost zeros in front, or digits at the end.
        if (has(name) && primitive(name).isNumber()) {
            throw new MalformedException(what + ": " + name + " is a number; put hex digits in quotes");
        }
        String digits = textOr(name, 16, "");
        try {
            return digits.isEmpty() ? 0 : Long.parseUnsignedLong(digits, 16);
        } catch (NumberFormatException e) {
            throw new MalformedException(what + ": " + name + " is not 16 hex digits", e);
        }
    }

    /** The object in a field, read as this one is; missing is an empty one. */
    public JsonFields object(String name, String itsName) throws MalformedException {
        return of(has(name) ? object.get(name) : new JsonObject(), itsName, resaved);
    }

    /** An array of objects of at most {@code countMax}; missing is empty. */
    public List<JsonFields> objects(String name, int countMax) throws MalformedException {
        List<JsonFields> objects = new ArrayList<>();
        for (JsonElement element : array(name, countMax)) {
            objects.add(of(element, what + ": " + name + "[" + objects.size() + "]", resaved));
        }
        return objects;
    }

    /** What these objects tell; missing is empty. */
    public <T> List<T> list(String name, int countMax, Reader<T> reader) throws MalformedException {
        List<T> all = new ArrayList<>();
        for (JsonFields one : objects(name, countMax)) {
            all.add(reader.read(one));
        }
        return List.copyOf(all);
    }

    /** An array of at most {@code countMax} values; missing is empty. */
    public List<JsonElement> array(String name, int countMax) throws MalformedException {
        if (!has(name)) {
            return List.of();
        }
        JsonElement value = object.get(name);
        if (!value.isJsonArray()) {
            throw new MalformedException(what + ": " + name + " is not an array");
        }
        if (value.getAsJsonArray().size() > countMax) {
            throw new MalformedException(what + ": " + name + " has " + value.getAsJsonArray().size() + " elements, at most " + countMax
                    + " are allowed");
        }
        return value.getAsJsonArray().asList();
    }

    /** An array of uids. */
    public List<Uid> uids(String name, int countMax) throws MalformedException {
        List<Uid> uids = new ArrayList<>();
        for (JsonElement element : array(name, countMax)) {
            JsonObject holder = new JsonObject();
            holder.add(name, element);
            uids.add(new JsonFields(holder, what, resaved).uid(name));
        }
        return uids;
    }

    private static boolean isWhole(JsonPrimitive value) {
        return value.isNumber() && value.getAsString().matches("-?\\d+");
    }

    private JsonPrimitive primitive(String name) throws MalformedException {
        if (!has(name)) {
            throw new MalformedException(what + ": " + name + " is missing");
        }
        JsonElement value = object.get(name);
        if (!value.isJsonPrimitive()) {
            throw new MalformedException(what + ": " + name + " is not a plain value");
        }
        return value.getAsJsonPrimitive();
    }
}
