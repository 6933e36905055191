package org.gavel.node.server.state.access;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Records the most recent commands of a secured cluster's operators, oldest first. */
public final class OperatorLog {
    /** The number of commands that are kept, which is enough for several evenings. */
    public static final int KEPT_MAX = 200;
    /** Longer text is truncated to this length. */
    private static final int CHARS_MAX = 200;

    /**
     * One operator command.
     *
     * @param request the request ID, which identifies a command that is sent again because no answer arrived
     * @param atMs the wall-clock time of the command
     * @param operator the operator who sent it
     * @param said the command's text, such as 'kill birch(0600)'
     */
    public record Command(long request, long atMs, String operator, String text) {
        public Command {
            operator = truncate(operator);
            text = truncate(text);
        }

        private static String truncate(String text) {
            return text.substring(0, Math.min(text.length(), CHARS_MAX));
        }

        JsonObject toJson() {
            return Json.object("request", request, "atMs", atMs, "operator", operator, "said", text);
        }

        static Command fromJson(JsonFields in) throws MalformedException {
            return new Command(
                    in.number("request"),
                    in.number("atMs"),
                    in.text("operator", CHARS_MAX),
                    in.text("said", CHARS_MAX));
        }
    }

    private final Map<Long, Command> commands = BoundedCollections.map(KEPT_MAX);

    public List<Command> all() {
        return List.copyOf(commands.values());
    }

    public boolean has(Command command) {
        return commands.containsKey(command.request());
    }

    void add(Command command) {
        commands.putIfAbsent(command.request(), command);
    }

    JsonArray toJson() {
        return Json.array(commands.values(), Command::toJson);
    }

    void replaceAll(Collection<Command> restored) {
        commands.clear();
        restored.forEach(this::add);
    }
}
