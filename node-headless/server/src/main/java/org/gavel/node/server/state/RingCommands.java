package org.gavel.node.server.state;

import java.util.List;
import org.gavel.node.server.state.access.AccessCommand;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.node.server.state.items.ItemCommand;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Reads the commands of the ring's log. */
public final class RingCommands {
    private interface Family {
        RingCommand read(String type, JsonFields in) throws MalformedException;
    }

    private static final List<Family> FAMILIES = List.of(
            DirectoryCommand::read,
            ItemCommand::read,
            EventStateCommand::read,
            AccessCommand::read,
            ClusterCommand::read);

    private RingCommands() {}

    /** Reads the body of a log entry. */
    public static RingCommand parse(byte[] body) throws MalformedException {
        JsonFields in = JsonFields.parse(body, "the command");
        String type = in.text("type", RingCommand.TEXT_CHARS_MAX);
        for (Family family : FAMILIES) {
            RingCommand command = family.read(type, in);
            if (command != null) {
                return command;
            }
        }
        throw new MalformedException("unknown ring command");
    }
}
