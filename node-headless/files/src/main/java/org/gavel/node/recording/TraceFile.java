package org.gavel.node.recording;

import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.SavedJson;
import org.gavel.node.files.SavedText;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.MonitorJson;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.RecordingLines;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/** Reads and writes recording files. {@link RecordingLines} defines the format. */
public final class TraceFile {
    /** The most lines that a replay accepts, which is about ten minutes of a busy cluster. */
    public static final int LINES_MAX = 200_000;
    /**
     * The most characters to read. A parsed recording takes about 1.7 bytes per character, and the desktop app needs as
     * much again. Without a limit, the app would collect garbage forever and never open.
     */
    private static final long CHARS_MAX = Runtime.getRuntime().maxMemory() / 4;

    private static final int TEXT_CHARS_MAX = 1_000;

    /** @param moments the recorded moments, ordered by time */
    public record Recording(String cluster, List<Moment> moments) {}

    private TraceFile() {}

    public static void write(Path file, String cluster, Iterable<Moment> moments) throws IOException {
        AtomicFile.writeDocument(file, stream -> {
            Writer out = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
            out.append(RecordingLines.head(cluster).toString()).append('\n');
            for (Moment moment : moments) {
                out.append(line(moment)).append('\n');
            }
            out.flush();
        });
    }

    private static String line(Moment moment) {
        JsonObject line = moment.status() != null
                ? RecordingLines.of(moment.atMs(), moment.status())
                : moment.event() != null
                        ? RecordingLines.of(moment.atMs(), moment.event())
                        : RecordingLines.lost(moment.atMs(), moment.lost(), moment.cause());
        return line.toString();
    }

    /** @throws IOException with a message that names the line and what is wrong with it */
    public static Recording read(Path file) throws IOException {
        return read(file, CHARS_MAX);
    }

    public static Recording read(Path file, long charsMax) throws IOException {
        long chars = 0;
        List<Moment> moments = new ArrayList<>();
        EarlierEvents earlier = new EarlierEvents();
        String cluster = null;
        int number = 0;
        try (BufferedReader in = SavedText.lines(file)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                number++;
                if (number > LINES_MAX) {
                    throw new IOException("it has more than " + LINES_MAX
                            + " lines; split it into smaller files that each begin with its first line");
                }
                chars += line.length();
                if (chars > charsMax) {
                    throw new IOException(
                            "it is larger than the " + charsMax / 1_000_000
                                    + " MB that this program has memory for; split it into smaller files that each begin with its first line");
                }
                if (SavedJson.isBlankOrComment(line)) {
                    continue;
                }
                if (cluster == null) {
                    cluster = head(line);
                } else {
                    moments.add(moment(
                            earlier,
                            line,
                            moments.isEmpty()
                                    ? Long.MIN_VALUE
                                    : moments.get(moments.size() - 1).atMs()));
                }
            }
            if (moments.isEmpty()) {
                throw new MalformedException(cluster == null ? "it is empty" : "it contains no events");
            }
            return new Recording(cluster, completed(moments));
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException("the recording " + file + " cannot be read (" + FileTrouble.reason(e) + ")", e);
        } catch (MalformedException e) {
            throw new IOException(
                    file + ", line " + number + ": " + e.getMessage()
                            + "; to create a recording, use 'Export, Recording as JSON lines' in the desktop app",
                    e);
        }
    }

    /** Completes a recording of a version whose nodes had no logical clock. */
    private static List<Moment> completed(List<Moment> moments) {
        List<TraceEvent> events =
                moments.stream().map(Moment::event).filter(Objects::nonNull).toList();
        if (events.stream().allMatch(event -> event.logicalTime() == 0)) {
            Iterator<TraceEvent> inferred = InferredElections.complete(events).iterator();
            moments.replaceAll(moment -> moment.event() == null ? moment : Moment.of(moment.atMs(), inferred.next()));
        }
        return moments;
    }

    /** Parses a recording that this process has just produced. */
    public static Recording of(List<String> lines) throws MalformedException {
        List<Moment> moments = new ArrayList<>();
        EarlierEvents earlier = new EarlierEvents();
        for (String line : lines.subList(1, lines.size())) {
            moments.add(moment(
                    earlier,
                    line,
                    moments.isEmpty()
                            ? Long.MIN_VALUE
                            : moments.get(moments.size() - 1).atMs()));
        }
        return new Recording(head(lines.get(0)), moments);
    }

    private static String head(String line) throws MalformedException {
        JsonFields head = JsonFields.ofFile(SavedJson.parseLine(line), "the line");
        if (!head.has("gavelTrace") || !head.has("cluster")) {
            throw new MalformedException("this is not a Gavel recording");
        }
        long version = head.number("gavelTrace");
        if (version != RecordingLines.VERSION) {
            throw new MalformedException(
                    "it has format version " + version + ", but this program reads version " + RecordingLines.VERSION);
        }
        return head.text("cluster", TEXT_CHARS_MAX);
    }

    private static Moment moment(EarlierEvents earlier, String text, long notBeforeMs) throws MalformedException {
        JsonFields line = JsonFields.ofFile(SavedJson.parseLine(text), "the line");
        long atMs = Math.max(notBeforeMs, line.number("atMs"));
        if (line.has("status")) {
            NodeStatus status =
                    parseReport(line, "status", json -> EarlierEvents.withPauses(MonitorJson.readStatus(json)));
            return Moment.of(atMs, status);
        }
        if (line.has("event")) {
            TraceEvent event = parseReport(line, "event", json -> TraceJson.readEvents("[" + json + "]")
                    .get(0));
            return Moment.of(atMs, earlier.next(event));
        }
        if (line.has("lost")) {
            DownCause told = EarlierEvents.downCause(line.textOr("why", TEXT_CHARS_MAX, ""));
            DownCause cause = Worded.findOr(DownCause.class, line.textOr("cause", TEXT_CHARS_MAX, ""), told);
            return Moment.lost(atMs, line.uid("lost").toString(), cause);
        }
        throw new MalformedException("the line is not a status, an event or the loss of a node");
    }

    private interface Parser<T> {
        T of(String json) throws MalformedException;
    }

    /** Parses a node's report. The parser's own message is too technical for users, so this replaces it. */
    private static <T> T parseReport(JsonFields line, String field, Parser<T> parser) throws MalformedException {
        try {
            return parser.of(line.raw(field).toString());
        } catch (MalformedException e) {
            throw new MalformedException("its " + field + " is not in the format that nodes report", e);
        }
    }
}
