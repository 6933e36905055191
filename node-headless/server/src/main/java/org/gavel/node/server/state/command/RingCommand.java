package org.gavel.node.server.state.command;

import com.google.gson.JsonObject;
import java.util.Locale;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;

/**
 * A manager's command to the ring's state, which is the body of a log entry. Each part of the state has a sealed family
 * of them.
 */
public interface RingCommand {
    int REQUEST_ID_CHARS_MAX = 80;

    /** A command with a longer ID, name or reason is malformed. */
    int TEXT_CHARS_MAX = 1_000;

    /** Returns the type that the log stores. It is the record's own name, so renaming a record changes the format. */
    default String type() {
        return typeOf(getClass());
    }

    /** Returns the {@link #type} of the commands of this class. */
    static String typeOf(Class<? extends RingCommand> command) {
        return command.getSimpleName().toLowerCase(Locale.ROOT);
    }

    /** Returns the command as JSON in UTF-8. */
    default byte[] toBytes() {
        JsonObject json = Json.object("type", type());
        addTo(json);
        return JsonFields.bytes(json);
    }

    /**
     * Adds the command's fields. Unless this is overridden, they are the record's components, under their own names.
     */
    default void addTo(JsonObject json) {
        Json.addComponents(json, (Record) this);
    }

    /** Returns true if the command stores something that a user has entered, and that must not be lost. */
    default boolean isUsersData() {
        return false;
    }
}
