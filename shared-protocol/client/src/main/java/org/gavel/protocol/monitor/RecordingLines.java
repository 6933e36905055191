package org.gavel.protocol.monitor;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.List;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.wire.Json;

/**
 * Defines the JSON Lines format of the recordings that the desktop app replays. The first line names the format and the
 * cluster: {@code {"gavelTrace":1,"cluster":"demo"}}. Every other line has {@code atMs} and one of {@code status},
 * {@code event} or {@code lost} (with {@code why}).
 */
public final class RecordingLines {
    public static final int VERSION = 1;
    /** Marks the kind of a message that carried such a bid, as in 'append-doomed-sent'. */
    private static final String DOOMED_MARK = "-doomed-";
    /** Replaces '+' or '-' at the end of an entry in a log's tail if the entry was accepted and later lost. */
    public static final char LOST_MARK = '!';

    private RecordingLines() {}

    public static JsonObject head(String cluster) {
        return Json.object("gavelTrace", VERSION, "cluster", cluster);
    }

    public static JsonObject of(long atMs, NodeStatus status) {
        return Json.object("atMs", atMs, "status", JsonParser.parseString(TraceJson.write(status)));
    }

    public static JsonObject of(long atMs, TraceEvent event) {
        return Json.object(
                "atMs",
                atMs,
                "event",
                JsonParser.parseString(TraceJson.write(List.of(event)))
                        .getAsJsonArray()
                        .get(0));
    }

    /**
     * Returns the line for a node that has gone down.
     *
     * @param uid the node ID, as 16 hex digits
     */
    public static JsonObject lost(long atMs, String uid, DownCause cause) {
        return Json.object("atMs", atMs, "lost", uid, "why", cause.reason(), "cause", cause.word());
    }

    /** Returns true if the event reports the loss of an accepted bid, or a message that carried that bid. */
    public static boolean isOfLostBid(TraceEvent event) {
        return event.is(AuctionTraceKind.BID_LOST) || event.kind().contains(DOOMED_MARK);
    }

    /** Marks an event kind as belonging to a message that carried a lost bid. */
    public static String markDoomed(String kind) {
        return kind.replaceFirst("-(sent|received)$", DOOMED_MARK + "$1");
    }
}
