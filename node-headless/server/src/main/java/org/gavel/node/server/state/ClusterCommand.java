package org.gavel.node.server.state;

import com.google.gson.JsonObject;
import org.gavel.node.server.state.command.RequestedCommand;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.membership.Dissolution;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** A command that concerns the ring's state as a whole. */
public sealed interface ClusterCommand extends RingCommand {
    /** Changes the state, or leaves it as it is and returns the reason. */
    RingOutcome applyTo(RingState ring);

    /** Records that the ring has had enough members, so that auctions may start. */
    record Founded() implements ClusterCommand {
        @Override
        public RingOutcome applyTo(RingState ring) {
            return ring.found(this);
        }
    }

    /** Records the manager's refusal of a request, so that no later manager grants it. */
    record Refuse(String requestId, String reason, RefusalCode code) implements ClusterCommand, RequestedCommand {
        public static Refuse because(String requestId, String reason) {
            return new Refuse(requestId, reason, RefusalCode.OTHER);
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(
                    json,
                    "requestId",
                    requestId,
                    "reason",
                    reason,
                    "code",
                    code == RefusalCode.OTHER ? null : code.word());
        }

        @Override
        public RingOutcome applyTo(RingState ring) {
            return ring.refuse(this);
        }
    }

    /**
     * Replaces the names of all guests and bidders with pseudonyms.
     *
     * @param erasure a random ID by which nodes confirm this erasure, and clients notice it
     * @param variesCase true for an entry before log format 22, whose pseudonyms may differ only in letter case
     */
    record Erase(String requestId, String erasure, boolean variesCase) implements ClusterCommand, RequestedCommand {
        /** Reads a client's request. */
        public static Erase read(JsonFields in, String requestId) throws MalformedException {
            return new Erase(requestId, erasureIn(in), false);
        }

        private static String erasureIn(JsonFields in) throws MalformedException {
            String erasure = in.text("erasure", REQUEST_ID_CHARS_MAX);
            if (erasure.isEmpty()) {
                throw new MalformedException("the erasure has no ID");
            }
            return erasure;
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "erasure", erasure, "variesCase", variesCase ? null : false);
        }

        @Override
        public RingOutcome applyTo(RingState ring) {
            return ring.erase(this);
        }
    }

    /** Records the ring's {@link Dissolution}, after which the state accepts no users' data. */
    record Dissolve(String reason) implements ClusterCommand {
        @Override
        public RingOutcome applyTo(RingState ring) {
            return ring.dissolve(this);
        }
    }

    /** Reads the command that has this type in the log, or returns null if it is none of these. */
    static ClusterCommand read(String type, JsonFields in) throws MalformedException {
        return switch (type) {
            case "founded" -> new Founded();
            case "refuse" ->
                new Refuse(
                        in.text("requestId", REQUEST_ID_CHARS_MAX),
                        in.text("reason", TEXT_CHARS_MAX),
                        in.has("code") ? in.word("code", RefusalCode.class) : RefusalCode.OTHER);
            case "erase" ->
                new Erase(
                        in.text("requestId", REQUEST_ID_CHARS_MAX), Erase.erasureIn(in), in.flagOr("variesCase", true));
            case Dissolution.TYPE -> new Dissolve(Dissolution.read(in).reason());
            default -> null;
        };
    }
}
