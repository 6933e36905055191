package org.gavel.desktop.screens.timeline;

import com.google.gson.JsonObject;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;

/**
 * The trace as ShiViz reads it (bestchai.bitbucket.io/shiviz): a line with the event, then a line with the host and
 * its vector clock as JSON. The file upload expects two header lines: {@link #EXPRESSION}, and the delimiter between
 * executions, which is empty because the file holds one.
 */
final class ShiVizLog {
    /** ShiViz parses the events with this regular expression. */
    static final String EXPRESSION = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})";

    private ShiVizLog() { }

    static void write(List<TimelineEntry> entries, Wording wording, OutputStream file) throws IOException {
        Map<Uid, String> hosts = hosts(entries, wording);
        Writer log = new BufferedWriter(new OutputStreamWriter(file, StandardCharsets.UTF_8)).append(EXPRESSION).append("\n\n");
        new HappenedBefore(entries).vectorClocks((entry, clock) -> {
            JsonObject json = new JsonObject();
            clock.forEach((uid, count) -> json.addProperty(hosts.get(uid), count));
            log.append(oneLine(entry.event().protocol() + " " + entry.event().kind() + ": " + wording.traced(entry))).append('\n')
                .append(hosts.get(entry.event().node())).append(' ').append(json.toString()).append('\n');
        });
        log.flush();
    }

    /** Hosts there are names without white space; two nodes of one name must differ. */
    private static Map<Uid, String> hosts(List<TimelineEntry> entries, Wording wording) {
        Map<Uid, String> hosts = new HashMap<>();
        for (TimelineEntry entry : entries) {
            hosts.computeIfAbsent(entry.event().node(), uid -> {
                String plain = wording.place(entry).replaceAll("[^A-Za-z0-9_.-]", "_");
                return hosts.containsValue(plain) || plain.isEmpty() ? plain + "-" + uid : plain;
            });
        }
        return hosts;
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\R", " ");
    }
}
