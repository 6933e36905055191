package org.gavel.node.cli.admin;

import org.gavel.node.cli.options.DurationConverter;
import org.gavel.node.client.AuctionHouse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "isolate", description = "Cuts a node off from the network for a while: it drops all packets in both directions. The node must run with --allow-faults (the default on loopback).",
        footer = {"", "Examples:", "  gavel-node isolate amber 10s", "  gavel-node isolate 127.0.0.1:40113 1m"})
public final class IsolateCommand extends FaultCommand {
    @Parameters(index = "1", paramLabel = "TIME", converter = DurationConverter.OfFault.class, preprocessor = DurationConverter.OfFault.class, description = "how long, such as 10s; 1h at most")
    long forMs;

    @Override
    public int run(AuctionHouse house) {
        return inflict(house, "isolate", forMs, "is cut off for " + forMs + " ms");
    }
}
