package org.gavel.node.server.state.access;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Optional;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** The part of the ring's state that only a secured cluster uses: who owns each name, and what operators have done. */
public final class AccessState {
    private final OwnedNames people = new OwnedNames();
    private final OwnedNames machines = new OwnedNames();
    private final OperatorLog operators = new OperatorLog();

    /** Returns the names of bidders and sellers. */
    public OwnedNames people() {
        return people;
    }

    /** Returns the names that nodes were given. */
    public OwnedNames machines() {
        return machines;
    }

    public OperatorLog operators() {
        return operators;
    }

    RingOutcome name(AccessCommand.Name command) {
        OwnedNames names = command.isMachine() ? machines : people;
        Optional<String> refusal = command.isMoved() ? Optional.empty() : names.refusal(command.owner());
        if (refusal.isEmpty()) {
            names.put(command.owner());
        }
        return RingOutcome.of(command, refusal);
    }

    RingOutcome record(AccessCommand.Said command) {
        operators.add(command.word());
        return RingOutcome.accepted(command.type());
    }

    /** Returns this part's fields of the snapshot. */
    public JsonObject toJson() {
        return Json.object("people", people.toJson(), "machines", machines.toJson(), "operators", operators.toJson());
    }

    /** Reads this part of a snapshot, and returns the action that installs it. */
    public Runnable read(JsonFields snapshot) throws MalformedException {
        List<OwnedNames.Owner> readPeople = snapshot.list("people", OwnedNames.NAMES_MAX, OwnedNames.Owner::fromJson);
        List<OwnedNames.Owner> readMachines =
                snapshot.list("machines", OwnedNames.NAMES_MAX, OwnedNames.Owner::fromJson);
        List<OperatorLog.Command> readCommands =
                snapshot.list("operators", OperatorLog.KEPT_MAX, OperatorLog.Command::fromJson);
        return () -> {
            people.replaceAll(readPeople);
            machines.replaceAll(readMachines);
            operators.replaceAll(readCommands);
        };
    }
}
