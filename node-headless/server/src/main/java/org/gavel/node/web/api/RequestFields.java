package org.gavel.node.web.api;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.web.http.Problem;
import org.gavel.protocol.money.Money;

/** Reads a request's flat JSON object strictly, because a guess about a bid could cost a guest money. */
final class RequestFields {
    private final Map<String, Value> values = new HashMap<>();

    /** Holds a field's type, and its text if it is a string, a number or a boolean. */
    private record Value(JsonToken type, String text) {}

    private RequestFields() {}

    /** Reads an object that has only the given fields, each at most once. A null counts as an absent field. */
    static RequestFields parse(byte[] body, List<String> known) {
        RequestFields fields = new RequestFields();
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString();
            JsonReader reader = new JsonReader(new StringReader(text));
            reader.setStrictness(Strictness.STRICT);
            reader.beginObject();
            while (reader.hasNext()) {
                fields.read(reader, known);
            }
            reader.endObject();
            reader.peek(); // This fails if anything follows the object.
            return fields;
        } catch (IOException | IllegalStateException e) {
            throw Problem.badRequest("The body is not a JSON object in UTF-8. Send one; its fields can be "
                    + String.join(", ", known) + ".");
        }
    }

    private void read(JsonReader reader, List<String> known) throws IOException {
        String name = reader.nextName();
        if (!known.contains(name)) {
            throw Problem.badRequest("There is no field '" + name + "'. Use only " + String.join(", ", known) + ".");
        }
        JsonToken type = reader.peek();
        String text =
                switch (type) {
                    case STRING, NUMBER -> reader.nextString();
                    case BOOLEAN -> Boolean.toString(reader.nextBoolean());
                    default -> null;
                };
        if (values.put(name, new Value(type, text)) != null) {
            throw Problem.badRequest("The field " + name + " is given twice. Give it once.");
        }
        if (text == null) {
            reader.skipValue();
        }
    }

    boolean has(String name) {
        return values.containsKey(name) && values.get(name).type() != JsonToken.NULL;
    }

    /** Returns a string, or null if the field is absent. */
    String text(String name) {
        if (has(name) && values.get(name).type() != JsonToken.STRING) {
            throw Problem.badRequest("The field " + name + " is not a string. Put it in quotes.");
        }
        return has(name) ? values.get(name).text() : null;
    }

    /** Returns a boolean, or false if the field is absent. */
    boolean flag(String name) {
        if (has(name) && values.get(name).type() != JsonToken.BOOLEAN) {
            throw Problem.badRequest("The field " + name + " must be true or false, without quotes.");
        }
        return has(name) && Boolean.parseBoolean(values.get(name).text());
    }

    /** Returns a whole number from 1 to {@code max}. */
    int positive(String name, int max) {
        Value value = values.get(name);
        if (!has(name)
                || value.type() != JsonToken.NUMBER
                || !value.text().matches("[1-9][0-9]{0,8}")
                || Integer.parseInt(value.text()) > max) {
            throw Problem.badRequest(
                    "The field " + name + " must be a whole number from 1 to " + max + ", without quotes.");
        }
        return Integer.parseInt(value.text());
    }

    /** Returns an amount from a field that is present. */
    long cents(String name) {
        Value value = values.get(name);
        if (value.type() != JsonToken.NUMBER
                || !value.text().matches("[0-9]{1,18}")
                || Long.parseLong(value.text()) > Money.AMOUNT_CENTS_MAX) {
            throw Problem.badRequest("The field " + name + " must be a whole number of cents from 0 to "
                    + Money.AMOUNT_CENTS_MAX + ", without quotes. Write 12550 for 125.50.");
        }
        return Long.parseLong(value.text());
    }
}
