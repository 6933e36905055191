package org.gavel.protocol.monitor;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.TypeAdapter;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Succession;

/** Statuses and trace events as JSON: uids as 16 hex digits, everything else as the records name it. */
public final class MonitorJson {
    private static final TypeToken<List<TraceEvent>> EVENTS = new TypeToken<>() { };
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().registerTypeAdapter(Uid.class, new HexUid())
        .registerTypeAdapter(String.class, new SharedStrings()).create();

    private MonitorJson() { }

    public static String write(NodeStatus status) {
        return GSON.toJson(status);
    }

    /** @throws MalformedException if it is no status, or one without what every version says */
    public static NodeStatus readStatus(String json) throws MalformedException {
        NodeStatus status = read(() -> GSON.fromJson(json, NodeStatus.class));
        if (status.uid() == null || status.name() == null || status.role() == null || status.phase() == null || status.view() == null
            || status.inm() == null || status.auctionId() == null) {
            throw new MalformedException("a status without node ID, name, role, phase, view, manager or auction");
        }
        if (!ReportFields.areValid(status)) {
            throw new MalformedException("a status with an incomplete part or an invalid node ID");
        }
        return status;
    }

    public static String write(List<TraceEvent> events) {
        return GSON.toJson(events, EVENTS.getType());
    }

    /** @throws MalformedException if these are no events, or some without what every version says */
    public static List<TraceEvent> readEvents(String json) throws MalformedException {
        List<TraceEvent> events = read(() -> GSON.fromJson(json, EVENTS));
        for (TraceEvent event : events) {
            if (event == null || event.node() == null || event.protocol() == null || event.kind() == null || event.subject() == null || !ReportFields.areValid(event)) {
                throw new MalformedException("an event without node, protocol, kind, subject or sentence");
            }
            if (event.facts() != null && event.facts().election() != null && !event.facts().election().isComplete()) {
                throw new MalformedException("an event with an incomplete record of an election");
            }
            if (event.succession() != null && !event.succession().isComplete()) {
                throw new MalformedException("an event with an incomplete record of a new leader");
            }
        }
        return events;
    }

    public static String write(Succession succession) {
        return GSON.toJson(succession);
    }

    public static Succession readSuccession(String json) throws MalformedException {
        Succession succession = read(() -> GSON.fromJson(json, Succession.class));
        if (!succession.isComplete()) {
            throw new MalformedException("an incomplete record of a new leader");
        }
        return succession;
    }

    public static String write(GroupReport report) {
        return GSON.toJson(report);
    }

    public static GroupReport readReport(String json) throws MalformedException {
        GroupReport report = read(() -> GSON.fromJson(json, GroupReport.class));
        if (!ReportFields.areValid(report)) {
            throw new MalformedException("an incomplete report of a group");
        }
        return report;
    }

    public static String write(LogPage page) {
        return GSON.toJson(page);
    }

    public static LogPage readPage(String json) throws MalformedException {
        LogPage page = read(() -> GSON.fromJson(json, LogPage.class));
        if (!ReportFields.areValid(page)) {
            throw new MalformedException("an incomplete page of a log");
        }
        return page;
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

    private interface Reading<T> {
        T read();
    }

    private static <T> T read(Reading<T> reading) throws MalformedException {
        try {
            T read = reading.read();
            if (read == null) {
                throw new MalformedException("an empty report");
            }
            return read;
        } catch (JsonParseException | IllegalArgumentException e) {
            throw new MalformedException("a report that cannot be read: " + e.getMessage(), e);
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
}
