package org.gavel.protocol.wire;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Collection;
import java.util.function.Function;

/** Builds JSON objects that do not correspond to a record. {@link JsonFields} reads them. */
public final class Json {
    private static final Gson GSON = new Gson();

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
