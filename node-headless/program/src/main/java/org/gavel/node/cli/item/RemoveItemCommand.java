package org.gavel.node.cli.item;

import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Withdraws an available item. */
@Command(
        name = "remove",
        description = "Removes an item that is neither being auctioned nor sold.",
        footer = {"", "Examples:", "  gavel-node item remove lamp"})
final class RemoveItemCommand extends BidderCommand {
    @Parameters(paramLabel = "ITEM", description = "the item's ID, as shown by 'list'")
    String item;

    @Override
    public int run(AuctionHouse house) {
        await(house.removeItem(item));
        out(Json.object("removed", item), "removed " + item);
        return ExitCode.DONE;
    }
}
