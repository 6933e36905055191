package org.gavel.protocol.wire;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.util.Collection;
import java.util.function.Function;

/** Builds JSON objects from named values and from records. {@link JsonFields} reads them. */
public final class Json {
    private static final Gson GSON = new Gson();
    private static final Gson RECORDS = ScalarJson.gson()
            .newBuilder()
            .registerTypeHierarchyAdapter(Worded.class, (JsonSerializer<Worded>)
                    (constant, type, context) -> new JsonPrimitive(constant.word()))
            .create();

    private Json() {}

    /**
     * Creates an object.
     *
     * @param fields alternating names and values; a field whose value is null is left out
     */
    public static JsonObject object(Object... fields) {
        return add(new JsonObject(), fields);
    }

    /** Appends fields to an existing object, in the same way as {@link #object}. */
    public static JsonObject add(JsonObject json, Object... fields) {
        for (int i = 0; i < fields.length; i += 2) {
            if (fields[i + 1] != null) {
                json.add((String) fields[i], element(fields[i + 1]));
            }
        }
        return json;
    }

    /**
     * Appends a record's components under their own names, as a message writes them, and a {@link Worded} constant as
     * its word. Records within it are written in the same way, even if they have a format of their own.
     */
    public static JsonObject addComponents(JsonObject json, Record record) {
        json.asMap().putAll(RECORDS.toJsonTree(record).getAsJsonObject().asMap());
        return json;
    }

    public static <T> JsonArray array(Collection<T> all, Function<T, ?> each) {
        JsonArray array = new JsonArray(all.size());
        all.forEach(one -> array.add(element(each.apply(one))));
        return array;
    }

    private static JsonElement element(Object value) {
        return value instanceof JsonElement element
                ? element
                : value instanceof String text
                        ? new JsonPrimitive(text)
                        : value instanceof Number number
                                ? new JsonPrimitive(number)
                                : value instanceof Boolean flag ? new JsonPrimitive(flag) : GSON.toJsonTree(value);
    }
}
