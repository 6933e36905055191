package org.gavel.protocol.monitor;

import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.Arrays;
import org.gavel.protocol.election.ElectionState;

/** A {@link NodeStatus} has the state of the ring's election by its name, and an empty string for none. */
final class ElectionStateJson extends TypeAdapter<ElectionState> {
    @Override
    public void write(JsonWriter out, ElectionState state) throws IOException {
        out.value(state == null ? "" : state.name());
    }

    @Override
    public ElectionState read(JsonReader in) throws IOException {
        if (in.peek() == JsonToken.NULL) {
            in.nextNull();
            return null;
        }
        String name = in.nextString();
        return Arrays.stream(ElectionState.values())
                .filter(state -> state.name().equals(name))
                .findFirst()
                .orElse(null);
    }
}
