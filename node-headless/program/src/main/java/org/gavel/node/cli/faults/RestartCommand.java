package org.gavel.node.cli.faults;

import java.util.List;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.Message.FaultSurveyReply;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "restart",
        description = "Restarts a node that 'kill --for' keeps down.",
        footer = {"", "Examples:", "  gavel-node restart amber"})
public final class RestartCommand extends ConsoleCommand {
    @Parameters(index = "0", paramLabel = "NODE", description = "the node's name, or the first digits of its node ID")
    String node;

    @Override
    void run(FoundNodes nodes) {
        FaultSurveyReply found = find(nodes);
        String name = found.node().name();
        if (!FoundNodes.isDown(found)) {
            throw new RefusedException(name + " is running; 'kill' crashes it, and 'heal' ends its faults");
        }
        heal(List.of(found));
        out(Json.object("restarted", name, "uid", found.node().uid().toString()), name + " is restarting");
    }

    private FaultSurveyReply find(FoundNodes nodes) {
        try {
            return nodes.find(node);
        } catch (RefusedException e) {
            throw new RefusedException(e.getMessage()
                    + ". A node that 'kill --for' does not keep down must be started on its own machine");
        }
    }
}
