package org.gavel.node.cli.admin;

import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "move-name",
        description = {
            "Transfers a name in a secured cluster to the bidder or node that was last refused it, for example after a move to another machine.",
            "The previous owner then needs another name, and keeps their bids and purchases."
        },
        footer = {"", "Example:", "  gavel-node move-name anna --passphrase-file passphrase.txt"})
public final class MoveNameCommand extends ClientCommand {
    @Parameters(paramLabel = "NAME", description = "the name that was refused")
    String name;

    @Override
    public int run(AuctionHouse house) {
        await(house.moveName(name));
        out(
                Json.object("moved", name),
                "'" + name + "' now belongs to the bidder or node that last asked for it; they can try again");
        return ExitCode.DONE;
    }
}
