package org.gavel.protocol.client;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.gavel.protocol.wire.Worded;

/**
 * Writes a {@link Worded} constant as its word, and reads an unknown word as null. Where it is not declared as
 * null-safe, it writes null as an empty word.
 */
final class WordJson implements TypeAdapterFactory {
    @Override
    public <T> TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        Map<String, T> byWord = new HashMap<>();
        for (Object constant : type.getRawType().getEnumConstants()) {
            byWord.put(((Worded) constant).word(), cast(constant));
        }
        return new TypeAdapter<>() {
            @Override
            public void write(JsonWriter out, T constant) throws IOException {
                out.value(constant == null ? "" : ((Worded) constant).word());
            }

            @Override
            public T read(JsonReader in) throws IOException {
                return byWord.get(in.nextString());
            }
        };
    }

    @SuppressWarnings("unchecked")
    private static <T> T cast(Object constant) {
        return (T) constant;
    }
}
