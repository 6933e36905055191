package org.gavel.node.cli.admin;

import org.gavel.node.cli.options.DurationConverter;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.text.Durations;
import org.gavel.protocol.wire.InjectedFault;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "shutdown",
        description = "Shuts a node down gracefully: it tells the others before it exits, so they need not wait for a"
                + " timeout. A node of 'node --nodes N' restarts after 5 s. The node must run with --allow-faults"
                + " (the default on loopback).",
        footer = {"", "Examples:", "  gavel-node shutdown amber"})
public final class ShutdownCommand extends FaultCommand {
    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = DurationConverter.OfFault.class,
            preprocessor = DurationConverter.OfFault.class,
            description = "keep a node of 'node --nodes N' down this long, or until 'restart' or 'heal'")
    Long forMs;

    @Override
    public int run(AuctionHouse house) {
        String done = "was shut down" + (forMs == null ? "" : " and stays down for " + Durations.brief(forMs));
        return inflict(house, InjectedFault.Kind.SHUTDOWN.word(), forMs == null ? 0 : forMs, done);
    }
}
