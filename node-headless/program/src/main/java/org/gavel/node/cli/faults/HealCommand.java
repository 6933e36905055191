package org.gavel.node.cli.faults;

import java.util.List;
import org.gavel.node.server.context.NodeSummary;
import picocli.CommandLine.Command;

@Command(
        name = "heal",
        description = "Ends all injected faults, and restarts the nodes that are kept down. A paused node does not"
                + " answer, and resumes by itself.",
        footer = {"", "Examples:", "  gavel-node heal"})
public final class HealCommand extends ConsoleCommand {
    @Override
    void run(FoundNodes nodes) {
        List<String> healed = heal(nodes.replies());
        out(
                new Result(healed),
                healed.isEmpty()
                        ? "none of the " + nodes.replies().size() + " nodes that answered has a fault"
                        : "the faults of " + NodeSummary.joinNames(healed) + " have ended");
    }

    private record Result(List<String> healed) {}
}
