package org.gavel.node.files;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.gavel.protocol.wire.MalformedException;

/**
 * Parses JSON that users have edited. It is strict except for comments and trailing commas, and it detects duplicate
 * fields.
 */
public final class SavedJson {
    /** A program that reads numbers as 64-bit floating-point values preserves only this many digits. */
    private static final int DIGITS_OF_A_DOUBLE = 15;

    private static final IntFunction<String> NUMBERED = line -> "line " + line;

    private final JsonElement root;
    private final Map<JsonObject, Set<String>> duplicates = new IdentityHashMap<>();

    private SavedJson(String text, IntFunction<String> place) throws MalformedException {
        String tidy = new JsonTidier(text, place).tidy();
        if (tidy.isBlank()) {
            throw new MalformedException("it is empty");
        }
        JsonReader in = new JsonReader(new StringReader(tidy));
        in.setStrictness(Strictness.STRICT);
        try {
            root = element(in);
            // This rejects any trailing content.
            in.peek();
        } catch (JsonParseException | IOException e) {
            throw new MalformedException(describe(e, place), e);
        }
    }

    /**
     * Parses a document.
     *
     * @throws MalformedException with a clause that names the line, such as 'line 60 is not valid JSON'
     */
    public static SavedJson read(String text) throws MalformedException {
        return new SavedJson(text, NUMBERED);
    }

    /** Parses a document, and treats a duplicate field as an error. */
    public static JsonElement parse(String text) throws MalformedException {
        return new SavedJson(text, NUMBERED).rootWithoutDuplicates();
    }

    private JsonElement rootWithoutDuplicates() throws MalformedException {
        for (Set<String> fields : duplicates.values()) {
            throw new MalformedException("the field " + fields.iterator().next() + " appears twice");
        }
        return root;
    }

    /** Returns whether a line of a JSON Lines file is blank or a comment. */
    public static boolean isBlankOrComment(String line) {
        String text = line.replace("\ufeff", "").strip();
        return text.isEmpty() || text.startsWith("#") || text.startsWith("//");
    }

    /** Parses one line of a JSON Lines file like {@link #parse}. The caller adds the line number to any error. */
    public static JsonElement parseLine(String text) throws MalformedException {
        return new SavedJson(text, line -> line == 1 ? "this" : NUMBERED.apply(line)).rootWithoutDuplicates();
    }

    public JsonElement root() {
        return root;
    }

    /** Returns the duplicate fields of an object in this document. Only the last value of each is kept. */
    public Set<String> duplicatesIn(JsonObject object) {
        return duplicates.getOrDefault(object, Set.of());
    }

    private JsonElement element(JsonReader in) throws IOException {
        return switch (in.peek()) {
            case BEGIN_ARRAY -> array(in);
            case BEGIN_OBJECT -> object(in);
            case NUMBER -> number(in.nextString());
            default -> JsonParser.parseReader(in);
        };
    }

    /**
     * Parses a number exactly. Scripts write integers as 4000.0, and long ones would lose digits as doubles. A number
     * that was already rounded is an error.
     */
    private static JsonPrimitive number(String digits) throws IOException {
        if (digits.endsWith(".0")) {
            return new JsonPrimitive(new BigInteger(digits.substring(0, digits.length() - 2)));
        }
        BigDecimal number;
        try {
            number = new BigDecimal(digits);
        } catch (NumberFormatException e) {
            throw new IOException(digits + " is too large for a number", e);
        }
        if (digits.toLowerCase(Locale.ROOT).contains("e") && number.precision() > DIGITS_OF_A_DOUBLE) {
            throw new IOException(digits + " is a number that was rounded when it was saved");
        }
        return new JsonPrimitive(number);
    }

    private JsonArray array(JsonReader in) throws IOException {
        JsonArray array = new JsonArray();
        in.beginArray();
        while (in.hasNext()) {
            array.add(element(in));
        }
        in.endArray();
        return array;
    }

    private JsonObject object(JsonReader in) throws IOException {
        JsonObject object = new JsonObject();
        in.beginObject();
        while (in.hasNext()) {
            String name = in.nextName();
            if (object.has(name)) {
                duplicates.computeIfAbsent(object, o -> new TreeSet<>()).add(name);
            }
            object.add(name, element(in));
        }
        in.endObject();
        return object;
    }

    /** Converts the parser's message for the user, keeping only the line number. */
    private static String describe(Exception e, IntFunction<String> place) {
        String message = String.valueOf(e.getMessage());
        if (!message.contains(" at line ")) {
            return message;
        }
        return message.contains("End of input")
                ? "it ends too early: a bracket is not closed"
                : place.apply(line(message)) + " is not valid JSON";
    }

    /** Extracts the line number from '... at line 3 column 7 path $'. */
    private static int line(String location) {
        return Integer.parseInt(location.replaceFirst("(?s).*? at line (\\d+).*", "$1"));
    }
}
