package org.gavel.node.cli.admin;

import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.wire.InjectedFault;
import picocli.CommandLine.Command;

@Command(
        name = "shutdown",
        description = "Shuts a node down gracefully: it tells the others before it exits, so they need not wait for a"
                + " timeout. A node of 'node --nodes N' restarts after 5 s. The node must run with --allow-faults"
                + " (the default on loopback).",
        footer = {"", "Examples:", "  gavel-node shutdown amber"})
public final class ShutdownCommand extends FaultCommand {
    @Override
    public int run(AuctionHouse house) {
        return inflict(house, InjectedFault.Kind.SHUTDOWN.word(), 0, "was shut down");
    }
}
