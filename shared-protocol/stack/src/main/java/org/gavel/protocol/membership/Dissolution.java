package org.gavel.protocol.membership;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/** The command with which a ring without users' data ends, so that its nodes join another ring of the cluster. */
public record Dissolution(String reason) {
    public static final String TYPE = "dissolve";

    private static final int REASON_CHARS_MAX = 1_000;

    /** The first bytes identify this command, because other commands may be large and need not be JSON. */
    private static final byte[] START = ("{\"type\":\"" + TYPE + "\"").getBytes(StandardCharsets.UTF_8);

    public byte[] toBytes() {
        return JsonFields.bytes(Json.object("type", TYPE, "reason", reason));
    }

    public static Dissolution read(JsonFields in) throws MalformedException {
        return new Dissolution(in.textOr("reason", REASON_CHARS_MAX, ""));
    }

    /** Returns the dissolution that a command's entry holds, if it is one. */
    public static Optional<Dissolution> in(LogEntry entry) {
        byte[] body = entry.body();
        if (!Arrays.equals(START, Arrays.copyOf(body, START.length))) {
            return Optional.empty();
        }
        try {
            return Optional.of(read(JsonFields.parse(body, "the command")));
        } catch (MalformedException e) {
            return Optional.empty(); // The state machine rejects it like any other malformed command.
        }
    }
}
