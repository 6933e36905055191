package org.gavel.node.cli.admin;

import org.gavel.node.cli.options.DurationConverter;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.text.Durations;
import org.gavel.protocol.wire.InjectedFault;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "kill", description = "Kills a node's process at once, as in a crash. The node must run with --allow-faults (the default on loopback).",
        footer = {"", "Examples:", "  gavel-node kill amber", "  gavel-node kill 3fa9 --for 2m"})
public final class KillCommand extends FaultCommand {
    @Option(names = "--for", paramLabel = "TIME", converter = DurationConverter.OfFault.class, preprocessor = DurationConverter.OfFault.class,
        description = "keep a node of 'node --nodes N' down this long, or until 'restart' or 'heal' (default: it restarts after 5 s)")
    Long forMs;

    @Override
    public int run(AuctionHouse house) {
        return forMs == null ? inflict(house, "kill", 0, "was killed")
            : inflict(house, InjectedFault.Kind.KEEP_DOWN.word(), forMs, "was killed and stays down for " + Durations.brief(forMs));
    }
}
