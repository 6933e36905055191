package org.gavel.node.cli.admin;

import org.gavel.node.cli.options.DurationConverter;
import org.gavel.node.client.AuctionHouse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "pause", description = "Freezes a node for a while: it processes nothing and then resumes. The node must run with --allow-faults (the default on loopback).",
        footer = {"", "Examples:", "  gavel-node pause amber 10s", "  gavel-node pause 3fa9 500ms"})
public final class PauseCommand extends FaultCommand {
    @Parameters(index = "1", paramLabel = "TIME", converter = DurationConverter.OfFault.class, preprocessor = DurationConverter.OfFault.class, description = "how long, such as 10s; 1h at most")
    long forMs;

    @Override
    public int run(AuctionHouse house) {
        return inflict(house, "pause", forMs, "is frozen for " + forMs + " ms");
    }
}
