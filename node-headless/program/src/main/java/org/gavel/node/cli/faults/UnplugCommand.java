package org.gavel.node.cli.faults;

import java.util.List;
import org.gavel.node.server.context.NodeSummary;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "unplug",
        description = {
            "Fails a whole machine for a while: all its nodes fall silent, as if its cable had been pulled.",
            ConsoleCommand.NEEDS
        },
        footer = {"", "Examples:", "  gavel-node unplug amber", "  gavel-node unplug 192.168.1.2 --for 30s"})
public final class UnplugCommand extends ConsoleCommand {
    @Parameters(index = "0", paramLabel = "MACHINE", description = "the machine's IP address, or any of its nodes")
    String machine;

    @Mixin
    FaultDuration duration;

    @Override
    void run(FoundNodes nodes) {
        List<Uid> unplugged = nodes.machine(machine);
        if (unplugged.isEmpty()) {
            throw new RefusedException("all nodes of that machine are down; 'heal' starts them again");
        }
        inject(nodes, FaultPlans.each(unplugged, InjectedFault.of(InjectedFault.Kind.ISOLATE, duration.ms)));
        String address = nodes.of(unplugged.get(0)).node().address().host();
        List<String> names = nodes.names(unplugged);
        out(
                new Result("unplug", address, names, duration.ms),
                address + " (" + NodeSummary.joinNames(names) + ") is unplugged " + duration);
    }

    private record Result(String fault, String machine, List<String> nodes, long forMs) {}
}
