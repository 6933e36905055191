package org.gavel.protocol.web;

import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** A change of an {@link EventProfile}. */
public sealed interface EventChange {
    JsonObject toJson();

    /** Sets a field, or clears it with an empty text. */
    record SetField(EventField field, String value) implements EventChange {
        /** Sets the goal, or removes it with 0. */
        public static SetField goal(long cents) {
            return new SetField(EventField.GOAL, cents == 0 ? "" : String.valueOf(cents));
        }

        public static SetField contactRequest(ContactRequest request) {
            return new SetField(EventField.CONTACT, request == ContactRequest.NONE ? "" : request.word());
        }

        public static SetField checkInClosed(boolean closed) {
            return new SetField(EventField.CHECK_IN_CLOSED, closed ? "true" : "");
        }

        @Override
        public JsonObject toJson() {
            return Json.object("action", "set", "field", field.word(), "value", value);
        }
    }

    /** Adds a computer under the first free name, or updates the one with this ID or with any of these nodes. */
    record PutComputer(Uid id, Computer.Platform platform, List<Uid> nodes, Departure departure)
            implements EventChange {

        public boolean leaving() {
            return departure != Departure.NONE;
        }

        @Override
        public JsonObject toJson() {
            return Json.add(new Computer(id, "", platform, nodes, departure).toJson(), "action", "put");
        }
    }

    /** Gives a computer another name. */
    record RenameComputer(Uid id, String name) implements EventChange {
        @Override
        public JsonObject toJson() {
            return Json.object("action", "rename", "id", id.toString(), "name", name);
        }
    }

    /** Removes a computer, which then loses its vote. It stays removed if it returns. */
    record RemoveComputer(Uid id) implements EventChange {
        @Override
        public JsonObject toJson() {
            return Json.object("action", "remove", "id", id.toString());
        }
    }

    /** Reads what {@link #toJson} wrote. */
    static EventChange fromJson(JsonFields in) throws MalformedException {
        return switch (in.text("action", Names.CHARS_MAX)) {
            case "set" -> {
                EventField field = in.word("field", EventField.class);
                yield new SetField(field, in.text("value", field.charsMax()));
            }
            case "put" -> {
                Computer computer = Computer.fromJson(in);
                yield new PutComputer(computer.id(), computer.platform(), computer.nodes(), computer.departure());
            }
            case "rename" -> new RenameComputer(in.uid("id"), in.text("name", Names.CHARS_MAX));
            case "remove" -> new RemoveComputer(in.uid("id"));
            default -> throw new MalformedException("unknown change of the event");
        };
    }
}
