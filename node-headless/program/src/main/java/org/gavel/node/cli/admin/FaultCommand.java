package org.gavel.node.cli.admin;

import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Parameters;

/** Kill, pause and isolate: faults on purpose, to watch the house survive them (protocol.md section 11). */
abstract class FaultCommand extends ClientCommand {
    @Parameters(index = "0", paramLabel = "NODE", description = "the node's name, the first digits of its node ID, or its address")
    String node;

    int inflict(AuctionHouse house, String fault, long forMs, String done) {
        NodeInfo hit = await(house.fault(node, fault, forMs));
        out(Json.object("node", hit.name(), "uid", hit.uid(), "fault", fault, "forMs", forMs > 0 ? forMs : null),
            hit.name() + " (" + Tables.shortUid(hit.uid()) + ", " + hit.role() + ") " + done);
        return ExitCode.DONE;
    }
}
