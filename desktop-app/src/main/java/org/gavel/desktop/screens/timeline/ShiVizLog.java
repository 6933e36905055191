package org.gavel.desktop.screens.timeline;

import com.google.gson.JsonObject;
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

    static String of(List<TimelineEntry> entries, Wording wording) {
        Map<Uid, String> hosts = hosts(entries, wording);
        StringBuilder log = new StringBuilder(EXPRESSION).append("\n\n");
        new HappenedBefore(entries).vectorClocks().forEach((entry, clock) -> {
            JsonObject json = new JsonObject();
            clock.forEach((uid, count) -> json.addProperty(hosts.get(uid), count));
            log.append(oneLine(entry.event().protocol() + " " + entry.event().kind() + ": " + wording.traced(entry))).append('\n')
                .append(hosts.get(entry.event().node())).append(' ').append(json).append('\n');
        });
        return log.toString();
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
