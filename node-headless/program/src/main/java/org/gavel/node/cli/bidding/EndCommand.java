package org.gavel.node.cli.bidding;

import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.command.Question;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.PlainText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "end",
        description = "Ends your auction of one item now, as if its time were up, which frees its nodes. If the house"
                + " sells, anybody may end it, or only an operator if the cluster has any.",
        footer = {"", "Examples:", "  gavel-node end lamp-3", "  gavel-node end lamp-3 --as sam --yes"})
public final class EndCommand extends BidderCommand {
    @Parameters(paramLabel = "AUCTION", description = "the auction's ID")
    String auction;

    @Option(names = "--yes", description = "do not ask; scripts are never asked")
    boolean yes;

    @Override
    public int run(AuctionHouse house) {
        if (await(house.list()).auctions().stream()
                .anyMatch(one -> one.auctionId().equals(auction) && one.isSale())) {
            throw new RefusedException(auction + " is a sale of many lots; 'clerk " + auction + " end' ends it");
        }
        await(house.quote(auction)); // An unknown auction is refused before the question.
        if (!yes && Question.isWelcome(context)) {
            Question.ask(context, "The highest bid wins if it meets the reserve.", "End " + auction + " now?");
        }
        BidResult result = await(house.say(auction, SaleWord.endEarly()));
        if (!result.accepted()) {
            throw new RefusedException(result.reason());
        }
        ReportedOutcome end = result.outcome();
        String fate = end.sold()
                ? "sold to " + end.winnerName() + " for " + Money.format(end.priceCents())
                : "not sold (" + end.reason() + ")";
        out(json() ? end.json() : PlainText.line(auction + " has ended: " + fate));
        return ExitCode.DONE;
    }
}
