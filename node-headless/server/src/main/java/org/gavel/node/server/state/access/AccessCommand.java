package org.gavel.node.server.state.access;

import com.google.gson.JsonObject;
import org.gavel.node.server.state.command.RequestedCommand;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** A command that records who owns a name, or what an operator has done. */
public sealed interface AccessCommand extends RingCommand {
    /** Changes the state, or leaves it as it is and returns the reason. */
    RingOutcome applyTo(AccessState access);

    /**
     * Gives a name to its claimant, unless it belongs to somebody else.
     *
     * @param isMachine true for a node's name, and false for a person's
     * @param isMoved true if the present owner loses the name
     */
    record Name(String requestId, boolean isMachine, boolean isMoved, OwnedNames.Owner owner)
            implements AccessCommand, RequestedCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "machine", isMachine, "moved", isMoved, "owner", owner.toJson());
        }

        @Override
        public RingOutcome applyTo(AccessState access) {
            return access.name(this);
        }
    }

    /** Writes down an operator's command, and changes nothing else. */
    record Said(OperatorLog.Command word) implements AccessCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "word", word.toJson());
        }

        @Override
        public RingOutcome applyTo(AccessState access) {
            return access.record(this);
        }
    }

    /** Reads the command that has this type in the log, or returns null if it is none of these. */
    static AccessCommand read(String type, JsonFields in) throws MalformedException {
        return switch (type) {
            case "name" ->
                new Name(
                        in.text("requestId", REQUEST_ID_CHARS_MAX),
                        in.flagOr("machine", false),
                        in.flagOr("moved", false),
                        OwnedNames.Owner.fromJson(in.object("owner", "the owner")));
            case "said" -> new Said(OperatorLog.Command.fromJson(in.object("word", "the operator's command")));
            default -> null;
        };
    }
}
