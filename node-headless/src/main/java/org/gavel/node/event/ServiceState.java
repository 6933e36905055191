package org.gavel.node.event;

import com.google.gson.JsonObject;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/**
 * What an event's background service reports about itself.
 *
 * @param bind the network that the nodes use, in the form of {@code --bind}
 * @param awake whether the service keeps the computer from sleeping
 * @param problem why a node is not running, or an empty string
 */
public record ServiceState(Phase phase, String bind, boolean awake, String problem) {
    private static final int TEXT_CHARS_MAX = 10_000;

    /** How far the start has come. */
    public enum Phase implements Worded {
        /** Some nodes are not listening yet. */
        STARTING,
        /** Too few nodes could start. */
        FAILED,
        /** All nodes are listening, but the event does not list this computer yet. */
        JOINING,
        /** The same, for so long that something must be in the way. */
        NOT_ADMITTED,
        /** Nodes are listening, and the event has listed this computer. */
        RUNNING
    }

    JsonObject toJson() {
        return Json.object("phase", phase.word(), "bind", bind, "awake", awake, "problem", problem);
    }

    static ServiceState fromJson(JsonFields in) throws MalformedException {
        return new ServiceState(
                in.word("phase", Phase.class),
                in.text("bind", TEXT_CHARS_MAX),
                in.flagOr("awake", false),
                in.text("problem", TEXT_CHARS_MAX));
    }
}
