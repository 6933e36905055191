package org.gavel.node.cli.bidding;

import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.client.LeaveResult;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "leave", description = "Leaves an auction. This applies to all terminals that use the same bidder name.",
        footer = {"", "Examples:", "  gavel-node leave lamp-3", "  gavel-node leave lamp-3 --as mika"})
public final class LeaveCommand extends BidderCommand {
    @Parameters(paramLabel = "AUCTION", description = "the auction's ID")
    String auction;

    @Override
    public int run(AuctionHouse house) {
        LeaveResult left = await(house.leave(auction));
        out(Json.object("auctionId", auction, "seq", left.seq()), left.seq() == 0 ? auction + " had already ended" : options.as() + " has left " + auction);
        return ExitCode.DONE;
    }
}
