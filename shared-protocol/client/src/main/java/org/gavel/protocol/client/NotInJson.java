package org.gavel.protocol.client;

import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;

/** Keeps a secret or internal field out of the JSON of its record, whichever program writes it. */
final class NotInJson extends TypeAdapter<Object> {
    @Override
    public void write(JsonWriter out, Object value) throws IOException {
        out.nullValue();
    }

    @Override
    public Object read(JsonReader in) throws IOException {
        in.skipValue();
        return null;
    }
}
