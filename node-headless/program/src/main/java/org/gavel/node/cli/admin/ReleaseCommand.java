package org.gavel.node.cli.admin;

import java.util.List;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.Question;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.DataLossWarning;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "release", description = "Abandons an item's auction whose nodes are lost permanently, so that the item can be sold again. The bids of that auction become void.",
        footer = {"", "Examples:", "  gavel-node release lamp", "  gavel-node release lamp --yes"})
public final class ReleaseCommand extends ClientCommand {
    @Parameters(paramLabel = "ITEM", description = "the item's ID")
    String item;

    @Option(names = "--yes", description = "do not ask for confirmation")
    boolean yes;

    @Override
    public Integer call() {
        if (!yes) {
            Question.requireSomebody(context, DataLossWarning.beforeRelease(item, List.of()));
        }
        return super.call();
    }

    @Override
    public int run(AuctionHouse house) {
        if (!yes) {
            Question.ask(context, DataLossWarning.beforeRelease(item, await(house.status()).auctions()), "Release " + item + "?");
        }
        await(house.release(item));
        out(Json.object("released", item), item + " can be sold again");
        return ExitCode.DONE;
    }
}
