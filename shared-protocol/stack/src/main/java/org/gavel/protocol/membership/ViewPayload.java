package org.gavel.protocol.membership;

import com.google.gson.JsonElement;
import java.nio.charset.StandardCharsets;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/** Writes a view into a configuration of the ring's log, and reads it back. */
public final class ViewPayload {
    private ViewPayload() {}

    public static String write(RingView view) {
        return new String(JsonFields.bytes(view.toJson()), StandardCharsets.UTF_8);
    }

    public static RingView read(String payload) throws MalformedException {
        return RingView.fromJson(JsonFields.of(JsonFields.element(payload, "the view"), "the view"));
    }

    /** Returns the view in an entry of the kind {@code CONFIG}. */
    public static RingView in(LogEntry entry) throws MalformedException {
        JsonElement payload =
                JsonFields.parse(entry.body(), "the configuration").raw("payload");
        boolean isText = payload != null
                && payload.isJsonPrimitive()
                && payload.getAsJsonPrimitive().isString();
        return isText ? read(payload.getAsString()) : RingView.fromJson(JsonFields.of(payload, "the view"));
    }
}
