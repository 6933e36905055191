package org.gavel.protocol.wire;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;

/**
 * Has Gson write a {@link WordedWithFallback} enum as its word. Name it in a {@code @JsonAdapter} on the enum, or on a
 * component of a report.
 */
public final class FallbackJson implements TypeAdapterFactory {
    @Override
    public <T> TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        TypeAdapter<String> words = gson.getAdapter(String.class);
        WordedWithFallback any = (WordedWithFallback) type.getRawType().getEnumConstants()[0];
        return new TypeAdapter<>() {
            @Override
            public void write(JsonWriter out, T constant) throws IOException {
                words.write(out, ((Worded) constant).word());
            }

            @Override
            @SuppressWarnings("unchecked")
            public T read(JsonReader in) throws IOException {
                return (T) WordTable.ALL.get(type.getRawType()).getOrDefault(words.read(in), any.fallback());
            }
        };
    }
}
