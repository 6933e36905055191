package org.gavel.protocol.trace;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonDeserializationContext;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonSerializationContext;
import com.google.gson.JsonSerializer;
import com.google.gson.TypeAdapter;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Succession;

/** Writes and reads what nodes report as JSON. IDs are 16 hex digits, and fields have the names of the records. */
public final class TraceJson {
    private static final Gson GSON = new GsonBuilder()
            .disableHtmlEscaping()
            .registerTypeAdapter(Uid.class, new HexUid())
            .registerTypeAdapter(String.class, new SharedStrings())
            .registerTypeAdapter(TraceEvent.Entry.class, new FlatEntry())
            .create();
    private static final TypeToken<List<TraceEvent>> EVENTS = new TypeToken<>() {};

    private TraceJson() {}

    /** Writes a report, such as a list of events or a node's status. */
    public static String write(Object report) {
        return GSON.toJson(report);
    }

    /** Reads a report. The caller checks its fields, because Gson leaves a missing one null. */
    public static <T> T read(String json, TypeToken<T> type) throws MalformedException {
        try {
            T report = GSON.fromJson(json, type);
            if (report == null) {
                throw new MalformedException("an empty report");
            }
            return report;
        } catch (JsonParseException | IllegalArgumentException e) {
            throw new MalformedException("a report that cannot be read: " + e.getMessage(), e);
        }
    }

    /** Reads a list of events, each of which must have the fields that every version writes. */
    public static List<TraceEvent> readEvents(String json) throws MalformedException {
        List<TraceEvent> events = read(json, EVENTS);
        for (TraceEvent event : events) {
            if (event == null || !hasItsFields(event)) {
                throw new MalformedException("an event without node, protocol, kind, subject or sentence");
            }
            if (event.facts() != null
                    && event.facts().election() != null
                    && !event.facts().election().isComplete()) {
                throw new MalformedException("an event with an incomplete record of an election");
            }
            if (event.succession() != null && !event.succession().isComplete()) {
                throw new MalformedException("an event with an incomplete record of a new leader");
            }
        }
        return events;
    }

    public static Succession readSuccession(String json) throws MalformedException {
        Succession succession = read(json, TypeToken.get(Succession.class));
        if (!succession.isComplete()) {
            throw new MalformedException("an incomplete record of a new leader");
        }
        return succession;
    }

    private static boolean hasItsFields(TraceEvent event) {
        TraceEvent.Facts facts = event.facts();
        return event.node() != null
                && event.protocol() != null
                && event.kind() != null
                && event.subject() != null
                && event.sentence() != null
                && (facts == null
                        || Stream.of(facts.parties(), facts.relays(), facts.dead())
                                .allMatch(
                                        nodes -> nodes == null || nodes.stream().allMatch(Objects::nonNull)));
    }

    /** A node's statuses repeat nearly all of their words, which would be most of a recording's memory. */
    private static final class SharedStrings extends TypeAdapter<String> {
        private final TypeAdapter<String> plain = new Gson().getAdapter(String.class);

        @Override
        public void write(JsonWriter out, String text) throws IOException {
            plain.write(out, text);
        }

        @Override
        public String read(JsonReader in) throws IOException {
            String text = plain.read(in);
            return text == null ? null : text.intern();
        }
    }

    private static final class HexUid extends TypeAdapter<Uid> {
        @Override
        public void write(JsonWriter out, Uid uid) throws IOException {
            out.value(uid.toString());
        }

        @Override
        public Uid read(JsonReader in) throws IOException {
            return Uid.parseHex(in.nextString());
        }
    }

    /** Puts an entry's details beside its index. */
    private static final class FlatEntry
            implements JsonSerializer<TraceEvent.Entry>, JsonDeserializer<TraceEvent.Entry> {
        private static final String INDEX = "index";

        @Override
        public JsonElement serialize(TraceEvent.Entry entry, Type type, JsonSerializationContext context) {
            JsonObject json = new JsonObject();
            json.addProperty(INDEX, entry.index());
            if (entry.details() != null) {
                json.asMap().putAll(entry.details().asMap());
            }
            return json;
        }

        @Override
        public TraceEvent.Entry deserialize(JsonElement json, Type type, JsonDeserializationContext context) {
            JsonObject details = context.deserialize(json, JsonObject.class);
            Long index = context.deserialize(details.remove(INDEX), Long.class);
            return new TraceEvent.Entry(index == null ? 0 : index, details.isEmpty() ? null : details);
        }
    }
}
